import { imageNameError, parseImageName } from '../../../../engine/runtime/images/imageName.ts';
import { isMistyped } from '../../../../engine/api/helpers/isSlip.ts';
import { lookUpImage } from '../../../../engine/runtime/images/registry.ts';
import { imageFailure, imageIn } from '../../image/podImage.ts';
import { rollBack, useValue } from '../actions.ts';
import type { Fault, Rule } from '../Rule.ts';
import { code, MESSAGE_MAX, plain } from '../wording.ts';
import type { PodContainer, WorkloadSubject } from '../WorkloadSubject.ts';
import { isReady } from '../WorkloadSubject.ts';
import type { FailedPull, PullFault } from '../pullFaults.ts';
import { neverPulled, nextPullFault, pullFault } from '../pullFaults.ts';
import { invisibleIn } from '../reasons/invisibleIn.ts';

/** Returns an image of the catalogue that is one typing error away. */
function intendedImage(image: string): string | undefined {
  if (imageNameError(image) !== undefined || image.includes('@')) return undefined;
  const lookup = lookUpImage(image);
  const { tag } = parseImageName(image);
  const suffix = image.endsWith(`:${tag}`) ? `:${tag}` : '';
  const words = ['latest', 'alpine', 'stable'].filter((word) => isMistyped(tag, word));
  // Two digits are a plausible version, and one of them alone would be many years older.
  const shorter = /(?<!\d)\d\d$/.test(tag) ? [] : [tag.replace(/\.?.$/, '')];
  const tags = lookup.kind === 'noTag' && suffix ? [...words, ...shorter] : [];
  const names =
    lookup.kind === 'slip'
      ? [lookup.meant + suffix]
      : tags.map((t) => image.slice(0, -tag.length) + t);
  return names.find(
    (name) => imageNameError(name) === undefined && lookUpImage(name).kind === 'known',
  );
}

/** Returns the runtime's own words on a failed pull, without the parts that repeat the image. */
function pullFailure(
  { evidence }: WorkloadSubject,
  { pod, status }: PodContainer,
  image: string,
): string {
  const isOwn = (text = ''): boolean => text.startsWith(`Failed to pull image "${image}"`);
  const event = evidence.events(pod, 'Failed').find(({ message }) => isOwn(message));
  const text = event?.message ?? status.state?.waiting?.message ?? '';
  const repeated =
    /^(?:(?:(?:failed to|back-off) [a-z ]+ "[^"]*"|ErrImagePull|rpc error): ?|code = \w+ desc = )+/i;
  return text.replace(repeated, '') || text;
}

function invalidName(image: string): PullFault | undefined {
  if (imageNameError(image) === undefined) return undefined;
  const name = code(image);
  const hidden = invisibleIn(image, '`image`');
  const says = {
    en: `**${name} is not a valid image name.**${hidden ? ` ${hidden.en}.` : ''}`,
    ko: `**${name}[은/는] 올바른 이미지 이름이 아닙니다.**${hidden ? ` ${hidden.ko}.` : ''}`,
  };
  return { says };
}

function faultOf(w: WorkloadSubject, failed: FailedPull): PullFault {
  const { image, isNever } = failed;
  const name = code(image);
  const known = invalidName(image) ?? pullFault(w, failed);
  if (known) return known;
  if (isNever) return { says: neverPulled(image) };
  const why = plain(pullFailure(w, failed, image), MESSAGE_MAX);
  const says = {
    en: `**${name} cannot be pulled:** ${why}`,
    ko: `**${name}[을/를] 가져올 수 없습니다.** ${why}`,
  };
  return { says };
}

function ofNextRun(w: WorkloadSubject): readonly Fault[] {
  return (w.isScheduled ? w.containers : []).flatMap((c) => {
    const { image = '' } = c.container;
    // In a real cluster, a webhook may replace the name.
    const fault = !w.evidence.isReal && (invalidName(image) ?? nextPullFault(w, c));
    if (!fault) return [];
    const field = [...c.field, 'image'];
    const meant = w.takesEdits ? intendedImage(image) : undefined;
    const action = fault.action ?? useValue(w.key, [field], meant);
    return { ...fault, field, value: image, action };
  });
}

export const imageNotFound: Rule<'workload'> = {
  id: 'image-not-found',
  of: 'workload',
  find: (w) => [
    ...w.troubled.flatMap((container) => {
      const { name, status, pod, field: at } = container;
      const failure = imageFailure(status);
      if (!failure) return [];
      const image = imageIn(pod, name) ?? '';
      // A Pod's status names its old image until the kubelet has seen the new one.
      if (w.kind === 'Pod' && !status.containerID && status.image !== image) return [];
      const isNever = failure.reason === 'ErrImageNeverPull';
      const fault = faultOf(w, { ...container, image, isNever });
      const field = [...at, 'image'];
      const meant = w.replacesPods || w.kind === 'Pod' ? intendedImage(image) : undefined;
      const back = w.replacesPods && w.oldPods.some(isReady) ? rollBack(w.key) : undefined;
      const action = fault.action ?? useValue(w.key, [field], meant) ?? back;
      return { ...fault, field, value: image, pods: [pod], action };
    }),
    ...ofNextRun(w),
  ],
};
