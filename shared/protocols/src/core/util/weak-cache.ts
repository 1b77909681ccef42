/**
 * A `WeakMap` whose entries can always be computed again. Simulator checkpoints cannot read a `WeakMap`: they
 * reject a plain one and leave a `WeakCache` as it is.
 */
export class WeakCache<Key extends object, Value> extends WeakMap<Key, Value> {}
