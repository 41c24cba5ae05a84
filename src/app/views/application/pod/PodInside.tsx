import { type MouseEvent, type ReactNode, use, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { parseKey } from '../../../../protocol/keys.ts';
import { literals } from '../../../../protocol/markup.ts';
import type { PodInside as Inside } from '../../../../protocol/podInside.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { PicturePlace } from '../../../base/draw/Place.ts';
import type { Size } from '../../../base/kit/geometry.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { HiddenNote } from '../../../base/kit/HiddenNote.tsx';
import { Loading } from '../../../base/kit/Loading.tsx';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import { readNow } from '../../../base/stores/timeStore.ts';
import { useCalm } from '../../../base/stores/useCalm.ts';
import { type Workload, workloadNamed } from '../../../base/stores/workloads.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { nameInKey } from '../diagram/layout/keys.ts';
import { Drawing } from './Drawing.tsx';
import { SubviewFrame } from '../SubviewFrame.tsx';
import { podSentence } from './podSentence.ts';
import { podNameEnd } from '../../../../protocol/podName.ts';
import { useBox } from '../../../base/draw/useBox.ts';
import { openSubview } from '../openSubview.ts';
import { plugsOf } from './Plugs.tsx';
import { WithControls } from './WithControls.tsx';
import { Controls } from '../../../base/draw/Controls.tsx';

/** Offers the newest other Pod of a workload. With `follows` it opens that by itself. */
function Successor({ workload, of, follows }: { workload: string; of: string; follows?: boolean }) {
  const { t } = useTranslation('pod');
  const next = useApplication((s) =>
    s.facts?.namespaces
      .flatMap((n) => n.workloads)
      .find((w) => w.key === workload)
      ?.pods.findLast((p) => p.key !== of && p.class !== 'leaving'),
  );
  const key = next?.key;
  useEffect(() => {
    if (follows && key) openSubview('pod', key);
  }, [follows, key]);
  if (!next) return null;
  return (
    <Controls>
      <Button data-id="inside/successor" onClick={() => openSubview('pod', next.key)}>
        {t('successor', { name: next.name })}
      </Button>
    </Controls>
  );
}

function useCaption(pod: Inside | undefined): string {
  const { t } = useTranslation('pod');
  const sentence = useCan('seeCauses') && pod ? podSentence(pod) : undefined;
  return sentence?.keys.map((key) => t(key, literals(sentence.params))).join(' ') ?? '';
}

/** The first click of a double click on a tile opens the Pod. The second must not select or press what is now below it. */
function useWithoutSecondClick() {
  const hasOwnClick = useRef(false);
  const guard = (event: MouseEvent): void => {
    hasOwnClick.current ||= event.detail <= 1;
    if (hasOwnClick.current) return;
    event.preventDefault();
    event.stopPropagation();
  };
  return { onMouseDownCapture: guard, onClickCapture: guard };
}

function LiveDrawing(props: { pod: Inside; box: Size; workload: Workload }) {
  const facts = useApplication((s) => s.facts);
  const showsCauses = useCan('seeCauses');
  const plugs = showsCauses ? plugsOf(facts, props.pod) : [];
  return (
    <WithControls>
      <Drawing {...props} {...{ plugs, showsCauses }} />
    </WithControls>
  );
}

function Opened({ id }: { id: string }) {
  const { t } = useTranslation('pod');
  const { value: pod, asking } = useAsked({ ask: 'podInside', key: id }, useCalm(readNow));
  const [workload, setWorkload] = useState(id);
  if (pod && pod.workload !== workload) setWorkload(pod.workload);
  const [size, setBox] = useBox();
  const showsCauses = useCan('seeCauses');
  const guides = useCan('guide');
  const caption = useCaption(pod);
  const owner = workload === id ? '' : nameInKey(workload);
  const guards = useWithoutSecondClick();
  const gone = !asking && !pod;
  return (
    <SubviewFrame
      path={[parseKey(id).namespace, owner]}
      name={(owner && podNameEnd(nameInKey(id), owner)) || nameInKey(id)}
      caption={caption}
      className="inside flex-column"
      aria-label={t('name', { name: nameInKey(id) })}
      data-id="region/pod"
      {...guards}
    >
      <div ref={setBox} className="inside-room fills">
        {asking && <Loading />}
        {pod?.class === 'leaving' && (
          <div className="inside-leaving">
            <Successor workload={workload} of={id} />
          </div>
        )}
        {pod && size.width > 0 && (
          <Fitted size={size} about={id}>
            {(fitted) => (
              <LiveDrawing
                pod={pod}
                box={fitted}
                workload={workloadNamed(pod.namespace, nameInKey(workload))}
              />
            )}
          </Fitted>
        )}
        {gone && (
          <div className="inside-gone empty-state" data-id="inside/gone">
            <h2 className="heading">{t('gone', { name: nameInKey(id) })}</h2>
            <p>{t('gone.text')}</p>
            <Successor workload={workload} of={id} follows={guides} />
          </div>
        )}
      </div>
      {pod && !showsCauses && <HiddenNote about="details" />}
    </SubviewFrame>
  );
}

const SHRINKS = [
  { width: 0, height: 0, smallestText: 15, labelsGrow: true, scaleMax: 1, fills: 'content' },
] as const;

/** Shrinks the drawing to its box where pictures are shown whole. */
function Fitted(props: { size: Size; about: string; children: (box: Size) => ReactNode }) {
  const { size, about, children } = props;
  if (use(PicturePlace).scrolls) return children(size);
  return (
    <PictureFrame box={{ ...size, height: size.height - 1 }} layouts={SHRINKS} about={about}>
      {({ box }) => <div>{children(box)}</div>}
    </PictureFrame>
  );
}

/** An opened Pod. What lies in a box ends with that box. */
export function PodInside({ subject }: { readonly subject: string }) {
  return <Opened key={subject} id={subject} />;
}
