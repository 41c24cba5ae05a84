import type { ClusterConfig } from '../../../engine/api/ClusterConfig.ts';
import { withStrictFrom } from '../../../engine/api/strictFrom.ts';
import { startConfig } from '../startConfig.ts';
import type { Chapter } from './Lecture.ts';

/** Returns the time just after the last recorded slide, or 0 if no action was recorded. */
function endOfRecording(steps: Chapter['steps']): number {
  const acting = steps.filter((step) => 'do' in step);
  if (!acting.some((step) => step.do.some((action) => 'at' in action))) return 0;
  return Math.max(...acting.map(({ at }) => (at === undefined ? 0 : at + 1)));
}

/**
 * Returns the cluster with which a chapter starts. Releases up to 1.1.0 recorded times, but no engine,
 * and those up to 1.4 no `webhooksFrom`.
 */
export function chapterConfig({ start, steps, recorded }: Chapter): ClusterConfig {
  const strictFrom = recorded ? (recorded.strictFrom ?? 0) : endOfRecording(steps);
  const webhooksFrom = recorded?.webhooksFrom ?? endOfRecording(steps);
  const config = withStrictFrom(startConfig(start), strictFrom);
  return webhooksFrom > 0 ? { ...config, webhooksFrom } : config;
}
