import { use, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { parseKey } from '../../../../protocol/keys.ts';
import type { CallerId, ServiceAccess } from '../../../../protocol/serviceAccess.ts';
import { ServiceCard } from '../../../base/draw/cards.tsx';
import { useBox } from '../../../base/draw/useBox.ts';
import { Segmented } from '../../../base/kit/choices.tsx';
import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { Loading } from '../../../base/kit/Loading.tsx';
import { RichText } from '../../../base/kit/RichText.tsx';
import { showSubview } from '../../../base/stores/applicationStore.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { useForwards } from '../../../base/stores/forwardStore.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { can } from '../../../base/stores/permissions.ts';
import { ScrollCue } from '../ScrollCue.tsx';
import { SubviewFrame } from '../SubviewFrame.tsx';
import { type AccessActions, Actions } from './AccessActions.ts';
import { failedCallers } from './causeOf.ts';
import type * as changes from './changeService.ts';
import { choicesIn } from './choices.ts';
import { portEdits, typeEdits } from './edits.ts';
import { ServicePicture, WIDE_FROM } from './ServicePicture.tsx';
import { Tools } from './Tools.tsx';
import { useAccess } from './useAccess.ts';
import { captionOf, type Way } from './wording.ts';
import { useShownChoice } from '../../../base/screen/shownChoices.ts';
import { Controls } from '../../../base/draw/Controls.tsx';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { PortInput } from './PortInput.tsx';
import { LiveProblem } from '../problems/LiveProblem.tsx';

/** Changes run one after another, because each edits the text that the last one left. */
let lastChange: Promise<unknown> = Promise.resolve();

function change(run: (code: typeof changes) => Promise<void>): void {
  lastChange = lastChange
    .then(() => fetchClicked(() => import('./changeService.ts')))
    .then((code) => code && run(code))
    .catch(reportFailure);
}

function changesOf(access: ServiceAccess): Omit<AccessActions, 'resend' | 'callPort'> {
  return {
    PortInput,
    setType: (type) => change((code) => code.editService(access, typeEdits(access, type))),
    setPort: (field, value) =>
      change((code) => code.editService(access, portEdits(access, field, value))),
    add: (caller) => change((code) => code.addCaller(access, caller)),
    stopForward: () =>
      useForwards
        .getState()
        .find(({ localPort }) => localPort === access.callers.forward?.localPort)
        ?.stop(),
  };
}

function Opened({ id, subject }: { id: string; subject: string }) {
  const { t } = useTranslation('serviceAccess');
  const { access, isLoading, choose } = useAccess(subject);
  const [box, setElement, element] = useBox();
  const [chosenWay, setWay] = useState<Way>();
  if (access && !chosenWay)
    setWay(failedCallers(access)[0] === 'entrance' ? 'entrance' : 'service');
  // A narrow picture has room for one way, and a tunnel that opens must be seen.
  const hasForward = access?.callers.forward !== undefined;
  const [hadForward, setHadForward] = useState(false);
  if (access && hasForward !== hadForward) {
    setHadForward(hasForward);
    if (hasForward && chosenWay) setWay('forward');
    else if (chosenWay === 'forward') setWay('service');
  }
  const [pressed, setPressed] = useState<CallerId>();
  const problems = useProblems();
  const isEditable = can('change');
  const { hasControls } = use(PicturePlace);
  const { namespace, name } = parseKey(id);
  useShownChoice('way', chosenWay);
  const way = box.width < WIDE_FROM ? chosenWay : undefined;
  const isDrawn = access && access.type !== 'ExternalName' && box.width > 0;
  const caption = access ? captionOf(access, way, t) : '';
  const resend = (caller: CallerId): void => {
    setPressed(caller);
    choose({});
  };
  const callPort = (clientPort: number): void => choose({ clientPort });
  const onPort = (port: string): void => showSubview('service', `${id}:${port}`);
  const names = {
    service: 'Service',
    entrance: access?.callers.entrance?.kind ?? 'Ingress',
    forward: 'port-forward',
  };
  const others = (['entrance', 'forward'] as const).filter(
    (each) => isEditable || access?.callers[each],
  );
  return (
    <SubviewFrame
      path={[namespace]}
      name={`Service ${name}`}
      caption={caption}
      className="expose"
      aria-label={t('name', { name })}
      data-id="region/service"
      data-stays-in-view
    >
      {isDrawn && way && others.length > 0 && (
        <Controls>
          <Segmented<Way>
            label={t('ways')}
            idPrefix="service/way"
            values={['service', ...others]}
            value={way}
            textOf={(each) => names[each]}
            onChoose={setWay}
          />
        </Controls>
      )}
      <div ref={setElement} className="expose-room fills">
        {isLoading && <Loading />}
        {!isLoading && !access && (
          <div className="empty-state" data-id="service/gone">
            <h2 className="heading">{t('gone', { name })}</h2>
            <p>{t('gone.text')}</p>
          </div>
        )}
        {access?.type === 'ExternalName' && (
          <div className="empty-state">
            <ServiceCard service={{ name, detail: 'ExternalName' }} />
            <p>
              <RichText text={caption} />
            </p>
          </div>
        )}
        {isDrawn && (
          <Actions
            value={
              isEditable && hasControls ? { ...changesOf(access), resend, callPort } : undefined
            }
          >
            <ServicePicture
              {...{ access, problems, box, way }}
              Problem={LiveProblem}
              tools={<Tools {...{ access, pressed, onPort }} />}
            />
          </Actions>
        )}
        <ScrollCue scroller={element} />
      </div>
    </SubviewFrame>
  );
}

/** An opened Service: who can reach it, and through which port. The subject may name a port: `Service/shop/web:admin`. */
export function ServiceInside({ subject }: { readonly subject: string }) {
  const id = choicesIn(subject).key;
  return <Opened key={id} {...{ id, subject }} />;
}
