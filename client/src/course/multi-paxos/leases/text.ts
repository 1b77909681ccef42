import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import { defineText } from '../../../ui/text/language.js';

export const text = defineText('leasesLesson', {
  title: 'Leases and clock drift',
  summary: 'How a lease is granted and renewed, and what clock drift means for reads.',
  source: 'Chandra, Griesemer and Redstone, “Paxos Made Live”, section 5.2',
  keyTerms: {
    lease: ['Lease renewal'],
    drift: ['Clock drift and skew'],
    stale: ['Stale read'],
  },
  steps: {
    lease: ({ leader, grantMs, leaseMs }: NamedFacts<'leader', 'grantMs' | 'leaseMs'>) => ({
      headline: `While ${leader} holds a lease, it may answer reads alone.`,
      body: `A node that acknowledges a [heartbeat](heartbeat) will support no other [leader](leader) for ${grantMs} ms. Such grants from a [majority](majority), including ${leader}, start or renew its [lease](lease). For safety, ${leader} counts only ${leaseMs} ms from sending the heartbeat.`,
    }),
    drift: ({ leader, slowPercent }: NamedFacts<'leader', 'slowPercent'>) => ({
      headline: `The grants have expired, but ${leader}’s clock runs slow.`,
      body: `A [partition](partition) stops the renewals. Each node times the lease on its own clock, and ${leader}’s runs ${slowPercent}% slow. A difference in rate is [clock drift](clockDrift). The resulting difference between readings is clock skew.`,
    }),
    predict: ({ leader, successor, pizza, tea }: NamedFacts<'leader' | 'successor' | 'pizza' | 'tea'>) => ({
      headline: `The majority elects ${successor} and writes ${tea}.`,
      body: `The write of ${tea} has finished. Now the reader asks ${leader} for the value.`,
      question: `If the reader asks ${leader} now, what does it receive?`,
      choices: {
        blocked: {
          label: 'No reply',
          reply: 'That would happen without a lease. With one, the leader contacts no other node.',
        },
        stale: {
          label: pizza,
          reply: `On ${leader}’s clock, the lease is still valid.`,
        },
        expired: {
          label: `A redirect to ${successor}`,
          reply: `No message about the election has reached ${leader}.`,
        },
        fresh: {
          label: tea,
          reply: `That is the intended guarantee, but no message about ${tea} has reached ${leader}.`,
        },
      },
    }),
    stale: ({ leader, pizza, tea }: NamedFacts<'leader' | 'pizza' | 'tea'>) => ({
      headline: `The write of ${tea} has finished, but the reader gets ${pizza}.`,
      body: `This is a [stale read](staleRead). With an accurate clock, ${leader}’s lease would have ended before the others could elect a leader.`,
    }),
    explore: ({ leader }: NamedFacts<'leader'>) => ({
      headline: 'How much drift does a stale read take?',
      body: `The lease’s safety margin covers drift up to a bound. The partition, the write and the read happen again. Slow ${leader}’s clock down until the reader gets an old value.`,
    }),
    conclusion: ({ driftPercent }: NamedFacts<never, 'driftPercent'>) => ({
      headline: 'A lease is safe only while clock drift stays within the assumed bound.',
      body: `Paxos chooses values safely with any clocks. Lease reads are guaranteed only while no clock outruns the leader’s by more than a bound, here ${driftPercent}%. A constant offset is harmless, because a lease is a duration.`,
    }),
  },
  experiment: ([leader]: readonly string[]) => ({
    label: `${leader}’s clock`,
    formatValue: (percent: number) => (percent === 0 ? 'accurate' : `${percent}% slow`),
    describe: ({
      isViolation,
      isWithinBound,
    }: {
      readonly isViolation: boolean;
      readonly isWithinBound: boolean;
    }) =>
      isViolation
        ? { summary: 'stale read', headline: `${leader}’s lease lasts until the read, which is stale.` }
        : {
            summary: 'no reply',
            headline: isWithinBound
              ? `${leader}’s lease ends before the grants, so it does not reply.`
              : 'The drift exceeds the bound, but this read came after the lease.',
          },
  }),
  figure: {
    reader: 'Reader',
    writer: 'Writer',
    grant: 'grant',
    read: 'read',
    write: (value: string) => `write\n${value}`,
    stale: (value: string) => `${value}\nstale`,
    ownLease: 'lease',
    expired: (name: string) => `${name} expired`,
    elapsed: (name: string, ms: number, totalMs: number) => `${name} ${ms}/${totalMs} ms used`,
    lease: (name: string, slowPercent: number) =>
      `${name}’s lease${slowPercent > 0 ? `, clock ${slowPercent}% slow` : ''}`,
    leads: (name: string) => `${name} as leader`,
    accurate: 'lease, no drift',
    atBound: 'lease, at the bound',
    slow: (percent: number) => `lease, ${percent}% slow`,
    grantsExpire: 'the grants expire',
    overlap: 'unsafe overlap',
  },
});
