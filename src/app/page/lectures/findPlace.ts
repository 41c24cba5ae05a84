import { lectureOutline } from '../../../lessons/lecture/outline.ts';
import type { Read } from '../../../lessons/readDocument.ts';
import type { NamedLecture } from './NamedLecture.ts';
import type { Place } from './Walk.ts';

/** The steps of core-concepts as it was first released. Links number them in this order. */
const RELEASED =
  `start control-plane workers add-ons three-schedulers power-off lease etcd write election
  four-members even api-server nginx apply whom-it-tells schedule start-pod picky pending
  controllers deployment chain delete-one scale kubelet probe break-probe kube-proxy service
  userspace iptables ipvs nftables tries-again retry no-retry race race-large objects
  basic-objects workloads namespaces same-name template kind metadata spec no-command
  back-off fix recap`.split(/\s+/);

/**
 * Reads a step's id or its number from 1, with the number of a slide after a dot. A released step that
 * was dropped leads to the next one that is left.
 */
export function findPlace({ name: lectureName, lecture }: NamedLecture, text: string): Read<Place> {
  const [, name = '.', slide = '1'] = /^([^.]*)(?:\.([1-9]\d*))?$/.exec(text) ?? [];
  const ids = lectureOutline(lecture).map(({ step }) => step.id);
  const numbered = lectureName === 'core-concepts' ? RELEASED : ids;
  const id = ids.includes(name) || numbered.includes(name) ? name : numbered[Number(name || 1) - 1];
  // `refusal` would bring the YAML parser into an article's first download.
  if (id === undefined) return { problems: [{ line: 0, code: 'noStep', detail: text }] };
  if (ids.includes(id)) return { value: { step: ids.indexOf(id), slide: Number(slide) - 1 } };
  const next = numbered.slice(numbered.indexOf(id)).find((later) => ids.includes(later))!;
  return { value: { step: ids.indexOf(next), slide: 0 } };
}
