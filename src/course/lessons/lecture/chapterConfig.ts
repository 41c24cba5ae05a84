import type { ClusterConfig } from '../../../engine/api/ClusterConfig.ts';
import type { EarlierRelease } from '../../../protocol/earlierWork.ts';
import { markedRelease, withStoredVersion } from '../../../protocol/earlierWork.ts';
import { startConfig } from '../startConfig.ts';
import type { Chapter } from './Lecture.ts';

/** Releases up to 1.1.0 recorded the times of actions, but wrote no `recorded`. */
function hasTimes({ steps }: Chapter): boolean {
  return steps.some((step) => 'do' in step && step.do.some((action) => 'at' in action));
}

/** Returns the release whose recording a chapter is, if that needs a conversion. */
export function chapterRelease(chapter: Chapter): EarlierRelease | undefined {
  if (!hasTimes(chapter)) return undefined;
  return markedRelease(chapter.recorded ? { strictFrom: 0, ...chapter.recorded } : {});
}

/** Returns the cluster with which a chapter starts. A recorded one stays on its version of Kubernetes. */
export function chapterConfig(chapter: Chapter): ClusterConfig {
  const [config, { recorded }] = [startConfig(chapter.start), chapter];
  return recorded || hasTimes(chapter) ? withStoredVersion(config, recorded?.version) : config;
}
