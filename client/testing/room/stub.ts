type Stub<Whole> = Whole extends (...args: never[]) => unknown
  ? Whole
  : Whole | { readonly [Key in keyof Whole]?: Stub<Whole[Key]> };

/**
 * Stands in for a component's dependencies, of which a unit test supplies only the members that it uses. The
 * compiler checks the type of each member that is given.
 */
export function stub<Whole>(members: NoInfer<Stub<Whole>>): Whole {
  return members as Whole;
}
