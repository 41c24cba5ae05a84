import type { Answers, Ask } from '../../../protocol/questions.ts';

type Question<A extends Ask['ask']> = Extract<Ask, { ask: A }>;

/** The conditions under which modes are compared. */
export type Setting = Question<'labLatencies'>['of'];

/** How long first packets take in a mode. */
export type Latency = Answers['labLatencies'][number];

/** What a sync of a mode writes, and how long it takes. */
export type SyncRow = Answers['labSyncs'][number];

/** The path of one request in a mode. */
export type Way = NonNullable<Answers['labWays']>['modes'][number];

export type Hop = Way['hops'][number];
export type Mode = Way['mode'];

/** Numbers of background Services that can be chosen. */
export const STOPS = [1, 10, 100, 1000, 2000, 5000, 10_000, 20_000, 30_000] as const;

export const MODELS = ['published', 'measured', 'measuredNft'] as const;
export const PLACES = ['any', 'first', 'last'] as const;

/** Colour and line of a mode in charts; `mark` is its glyph. */
export const STYLE: Readonly<
  Record<Mode, { readonly colour: string; readonly dash: readonly number[]; readonly mark: string }>
> = {
  userspace: { colour: '--line-3', dash: [2, 4], mark: 'p-user' },
  iptables: { colour: '--wait', dash: [], mark: 'p-ipt' },
  ipvs: { colour: '--api', dash: [8, 3], mark: 'p-ipvs' },
  nftables: { colour: '--data', dash: [], mark: 'p-nft' },
};
