import type { Constant, LatencyModel, Points } from './LatencyModel.ts';
import { MEASURED } from './measured.ts';

function published<T>(value: T, source: string): Constant<T> {
  return { value, source, basis: 'published' };
}

function assumed<T>(value: T, source: string): Constant<T> {
  return { value, source, basis: 'assumed' };
}

const WALK: Points = [
  [0, 0],
  [30_000, 681],
];

/** As published in 2025. Unpublished values are assumed and name their basis. */
export const PUBLISHED: LatencyModel = {
  id: 'published',
  base: published<Points>(
    [
      [0.01, 10],
      [0.5, 14],
      [0.9, 22],
      [0.99, 37],
    ],
    'chartNftables',
  ),
  setupUs: {
    iptables: published(0, 'chartContained'),
    nftables: published(0, 'chartContained'),
    ipvs: assumed(1.5, 'blogIpvs'),
  },
  walkUs: published<Points>(WALK, 'chartSlope'),
  exchangeUs: MEASURED.exchangeUs,
  establishedUs: MEASURED.establishedUs,
  proxy: {
    listenUs: assumed<Points>(
      [
        [0.01, 10],
        [0.5, 14],
        [0.9, 22],
        [0.99, 37],
      ],
      'likeChart',
    ),
    reachUs: assumed<Points>(
      [
        [0.01, 45],
        [0.5, 78],
        [0.9, 110],
        [0.99, 300],
      ],
      'twoCharts',
    ),
    walkUs: assumed<Points>(WALK, 'likeSlope'),
    otherServiceUs: assumed<Points>(
      [
        [1, 0],
        [30_000, 0],
      ],
      'leftOut',
    ),
    establishedUs: MEASURED.proxy.establishedUs,
  },
  positions: assumed<Points>(
    [
      [0, 0.025],
      [0.1, 0.026],
      [0.5, 0.27],
      [0.9, 0.8],
      [1, 1],
    ],
    'inferred',
  ),
};
