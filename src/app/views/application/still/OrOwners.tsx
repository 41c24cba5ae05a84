import { type PropsWithChildren, use } from 'react';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { podsIn } from '../../objects/ownership.ts';
import { OwnerRows } from '../../objects/OwnerRows.tsx';
import { ownNamespaces } from '../applicationStatus.ts';
import { NothingApplied } from '../NothingApplied.tsx';
import { DiagramActivity } from '../diagram/Activity.ts';
import { workloadsOf } from '../diagram/changes/withGonePods.ts';
import type { ApplicationFacts } from './ApplicationFacts.ts';
import { subjectKeys } from './applicationQuestions.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { panelLayouts } from '../../../base/picture/panelLayouts.ts';
import { ObjectsBox } from '../../objects/ObjectsBox.tsx';
import type { DiagramFields } from './traits.ts';

interface Props extends PropsWithChildren<DrawingProps<ApplicationFacts, DiagramFields>> {
  /** A Namespace has a rule, which is drawn even without any object. */
  readonly isRuled: boolean;
}

/** Draws the diagram that it is given, unless that is empty or its subject is an owner that it has no card for. */
export function OrOwners({
  picture,
  facts,
  other,
  isAlone,
  place: { box },
  isRuled,
  children,
}: Props) {
  const { problems } = use(DiagramActivity);
  const isEmpty = ownNamespaces(facts.application).length === 0;
  if (isEmpty && !isRuled && !picture.namespace)
    return (
      <PictureFrame box={box} layouts={panelLayouts(720)}>
        <NothingApplied state="empty" />
      </PictureFrame>
    );
  const [key] = subjectKeys(picture);
  // Only the diagram has callouts.
  if (!facts.owners || problems.some(({ at }) => at === key)) return children;
  const { uid: subject, family } = facts.owners;
  const remarks = new Map([['CronJob', family.top?.detail]]);
  // A slide marks the Pods that the previous slide did not have.
  const earlier = isAlone && !facts.isBefore && other ? workloadsOf(other.application) : [];
  const had = earlier.find(({ name }) => name === family.top?.name)?.pods;
  const added = podsIn(family).filter((pod) => had?.every(({ name }) => name !== pod.name));
  const slide = { ...facts, markedPods: added.map(({ uid }) => uid) };
  return (
    <ObjectsBox box={box} at={slide.at}>
      <OwnerRows families={[family]} others={[]} light={[subject]} {...{ remarks, slide }} />
    </ObjectsBox>
  );
}
