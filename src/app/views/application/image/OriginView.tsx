import { useEffect, useEffectEvent, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ImageOrigin } from '../../../../protocol/imageOrigin.ts';
import { kindAndName, parseKey } from '../../../../protocol/keys.ts';
import { useBox } from '../../../base/draw/useBox.ts';
import { Loading } from '../../../base/kit/Loading.tsx';
import { useAsked } from '../../../base/session/useAsked.ts';
import { showSubview, useApplication } from '../../../base/stores/applicationStore.ts';
import { readNow } from '../../../base/stores/timeStore.ts';
import { useCalm } from '../../../base/stores/useCalm.ts';
import { useCommandsRun } from '../../../base/stores/useCommandsRun.ts';
import { fileWith } from '../../../panels/editor/change/findObject.ts';
import { lightFields } from '../../../panels/editor/text/showField.ts';
import { containerSubject, splitSubject } from '../containerSubject.ts';
import { podNamed } from '../readApplication.ts';
import { ScrollCue } from '../ScrollCue.tsx';
import { SubviewFrame } from '../SubviewFrame.tsx';
import { originControls } from './originControls.tsx';
import { OriginPicture } from './OriginPicture.tsx';
import { originCaption } from './sentences.ts';

function useOrigin(subject: string) {
  const { key: named, container } = splitSubject(subject);
  const key = useApplication(({ facts }) => podNamed(facts, named)) ?? named;
  const version = `${useCalm(readNow)} ${useCommandsRun()}`;
  const { value, asking } = useAsked({ ask: 'imageOrigin', key, container }, version);
  // The last picture stays while another container's loads, so that the menu keeps the focus.
  const [last, setLast] = useState({ key, value });
  if (value && value !== last.value) setLast({ key, value });
  // A change of the policy replaces the Pod that was opened. The picture goes on with its workload.
  const owner = last.key === key ? last.value?.owner : undefined;
  const heir = !asking && !value && owner !== key ? owner : undefined;
  useEffect(() => {
    if (heir) showSubview('image', containerSubject(heir, container));
  }, [heir, container]);
  return { key, asking, origin: asking || heir ? last.value : value };
}

/** Highlights the lines of the manifest that the picture is about, when it opens. */
function useLitLines(origin: ImageOrigin | undefined): void {
  const light = useEffectEvent(() => {
    const file = origin && fileWith(origin.owner);
    if (!file || !origin.fields) return;
    const { container, spec } = origin.fields;
    const paths = ['image', 'imagePullPolicy'].map((field) => [...container, field]);
    lightFields(file, origin.owner, [...paths, [...spec, 'imagePullSecrets']]);
  });
  const shown = origin && containerSubject(origin.owner, origin.container);
  useEffect(() => {
    if (shown) light();
  }, [shown]);
}

/** The subview `image`: where the image of a workload's or a Pod's container comes from. */
export function OriginView({ subject }: { readonly subject: string }) {
  const { t } = useTranslation('origin');
  const { key, origin, asking } = useOrigin(subject);
  useLitLines(origin);
  const [box, setElement, element] = useBox();
  const { namespace, name } = parseKey(origin?.owner ?? key);
  return (
    <SubviewFrame
      path={[namespace, name]}
      name={t('crumb')}
      caption={origin ? originCaption(origin, t) : ''}
      className="origin flex-column"
      aria-label={t('name')}
      data-id="region/image"
    >
      <div className="origin-room" ref={setElement}>
        {origin && box.width > 0 && (
          <OriginPicture {...{ origin, box }} controls={originControls(origin, t)} />
        )}
        {!origin && asking && <Loading />}
        {!origin && !asking && (
          <div className="empty-state">
            <h2 className="heading">{name ? t('empty', { name: kindAndName(key) }) : t('name')}</h2>
            <p>{t('empty.text')}</p>
          </div>
        )}
        <ScrollCue scroller={element} />
      </div>
    </SubviewFrame>
  );
}
