import { MAX_NODE_SCORE } from './Plugin.ts';

/**
 * Scales scores to 0 … 100 of the highest, in place; `reverse` makes the lowest best.
 * Models: plugins/helper/normalize_score.go DefaultNormalizeScore
 */
export function scaleToHighest(scores: number[], reverse: boolean): void {
  let max = 0;
  for (let i = 0; i < scores.length; i++) max = Math.max(max, scores[i]!);
  if (max === 0) {
    if (reverse) scores.fill(MAX_NODE_SCORE);
    return;
  }
  for (let i = 0; i < scores.length; i++) {
    const share = Math.trunc((MAX_NODE_SCORE * scores[i]!) / max);
    scores[i] = reverse ? MAX_NODE_SCORE - share : share;
  }
}
