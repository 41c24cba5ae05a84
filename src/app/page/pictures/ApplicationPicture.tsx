import { useTranslation } from 'react-i18next';
import { Loading } from '../../base/kit/Loading.tsx';
import { panelLayouts } from '../../base/picture/panelLayouts.ts';
import { PictureFrame } from '../../base/draw/PictureFrame.tsx';
import { useAsked } from '../../base/session/useAsked.ts';
import { ownNamespaces } from '../../views/application/applicationStatus.ts';
import { useApplication } from '../../base/stores/applicationStore.ts';
import { nameInKey } from '../../views/application/diagram/layout/keys.ts';
import { podNamed } from '../../views/application/followShown.ts';
import { NothingApplied } from '../../views/application/NothingApplied.tsx';
import { Reach } from '../../views/application/reach/Reach.tsx';
import type { ViewProps } from '../../base/picture/ViewProps.ts';
import { SUBVIEWS } from '../../views/application/subviews.ts';
import { StillPod } from '../../views/application/pod/StillPod.tsx';
import { PinnedApplication, StillDiagram } from '../../views/application/still/StillDiagram.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { selectionOfKey } from '../../base/stores/selectedKey.ts';
import { subjectKeys } from '../../views/application/still/applicationQuestions.ts';
import { familyOf } from '../../views/objects/familyOf.ts';
import { ObjectsBox } from '../../views/objects/ObjectsBox.tsx';
import { OwnerRows } from '../../views/objects/OwnerRows.tsx';
import '../../views/application/reach/slideMatrix.css';

function Inside({ step, slide, box }: ViewProps) {
  const { t } = useTranslation('pod');
  const key = useApplication((s) => podNamed(s.facts, step.inside!)) ?? step.inside!;
  const { value: pod, asking } = useAsked({ ask: 'podInside', key }, slide.at);
  if (asking) return <Loading />;
  if (!pod)
    return <p className="empty-state slide-absent">{t('gone', { name: nameInKey(key) })}</p>;
  return (
    <PictureFrame box={box} layouts={panelLayouts(680)}>
      {({ room }) => <StillPod pod={slide.successor ?? pod} size={room} />}
    </PictureFrame>
  );
}

/** Beside a command's output, there is room only for the cell's explanation. */
const cellWidth = ({ width, height }: ViewProps['box']): number => (width < 2 * height ? 520 : 860);

function DiagramOrOwners(props: ViewProps) {
  const { step, slide } = props;
  const cluster = useCluster();
  const problems = useProblems();
  const [key] = step.whole ? [] : subjectKeys(step);
  const subject = key ? cluster.objects[selectionOfKey(key, cluster)] : undefined;
  const family =
    subject && familyOf(subject, Object.values(cluster.objects), [...cluster.pods.values()]);
  // Only the diagram has callouts.
  if (!family || problems.some(({ at }) => at === key)) return <StillDiagram {...props} fills />;
  const remarks = new Map([['CronJob', family.top?.detail]]);
  return (
    <ObjectsBox box={props.box} at={slide.at}>
      <OwnerRows families={[family]} others={[]} light={[subject.uid]} {...{ remarks, slide }} />
    </ObjectsBox>
  );
}

function Body(props: ViewProps) {
  const { step, box } = props;
  const isEmpty = useApplication((s) => ownNamespaces(s.facts!).length === 0);
  if (step.inside) return <Inside {...props} />;
  // This picture has a layout for slides, so it is scaled only if it does not fit.
  if (step.show === 'time')
    return (
      <PictureFrame box={box} layouts={panelLayouts(box.width, step.table ? 'list' : 'content')}>
        <SUBVIEWS.time subject={step.subject ?? ''} />
      </PictureFrame>
    );
  if (step.show && step.show !== 'workers' && step.show !== 'matrix' && step.show !== 'pod') {
    const Subview = SUBVIEWS[step.show];
    return (
      <PictureFrame
        box={box}
        layouts={panelLayouts(
          step.show === 'access' ? 540 : 860,
          step.choices?.components ? 'list' : 'content',
        )}
      >
        <Subview subject={step.subject ?? ''} />
      </PictureFrame>
    );
  }
  if (isEmpty && !step.namespace)
    return (
      <PictureFrame box={box} layouts={panelLayouts(720)}>
        <NothingApplied />
      </PictureFrame>
    );
  if (step.show === 'matrix')
    return (
      <PictureFrame box={box} layouts={panelLayouts(step.cell ? cellWidth(box) : 720)}>
        <Reach />
      </PictureFrame>
    );
  return <DiagramOrOwners {...props} />;
}

/** The Application view at the moment of a slide. */
export function ApplicationPicture(props: ViewProps) {
  return (
    <PinnedApplication {...props}>
      <Body {...props} />
    </PinnedApplication>
  );
}
