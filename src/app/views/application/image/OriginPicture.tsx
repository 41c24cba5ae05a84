import { type ReactNode, use } from 'react';
import { useTranslation } from 'react-i18next';
import type { ImageOrigin } from '../../../../protocol/imageOrigin.ts';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { parseKey } from '../../../../protocol/keys.ts';
import { clamp, rectAt, rectStyle, type Size } from '../../../base/kit/geometry.ts';
import { textWidth } from '../../../base/kit/textWidth.ts';
import { type Content, contentOf, crateOf } from './contentOf.ts';
import { type Plan, type Slot, tagAround } from './layout/Plan.ts';
import { shortPlan } from './layout/shortPlan.ts';
import { tallPlan } from './layout/tallPlan.ts';
import { widePlan } from './layout/widePlan.ts';
import { OriginDrawing } from './OriginDrawing.tsx';
import { OriginList } from './OriginList.tsx';
import { CrateShape, TagShape } from './originShapes.tsx';
import { lowPlan } from './layout/lowPlan.ts';
import { Controls } from '../../../base/draw/Controls.tsx';
import '../../../base/kit/fields.css';
import './origin.css';

/** In a narrower box the picture runs downward, px. */
const WIDE_FROM = 740;
/** The same in a lesson's pane, which cannot scroll, and is too low for the tall picture. */
const WIDE_IN_LESSON_FROM = 560;
const TALL_WIDTH = { least: 360, most: 560 };
/** The height of the head above the tall picture, px. */
const TALL_HEAD_MAX = 90;
/** The height of the head above the band. */
const LOW_HEAD = 96;
/** The sizes to which the labels of each plan have room to grow. */
const LABELS = { wide: 19, low: 20, tall: 16 };
/** The width of the image's name, px, and the most letters of its repository. */
const NAME = { width: 244, letters: 58 };

/** The controls that are placed in the picture. Without them, it only shows the values. */
export type OriginControls = Partial<
  Record<Exclude<Slot, 'head'> | 'container' | 'policy', ReactNode>
>;

interface Props {
  readonly origin: ImageOrigin;
  readonly box: Size;
  readonly controls?: OriginControls;
  /** A heading above it names the setting, so the band needs no head. */
  readonly hasHeading?: boolean;
}

/** Returns a control, with the text that a picture without controls has in its place. */
function controlOr(control: ReactNode, text?: ReactNode): ReactNode {
  return control ? <Controls instead={text}>{control}</Controls> : text;
}

function Reference({ origin }: Pick<Props, 'origin'>) {
  const { image, repository, pinned, isValidName } = origin;
  const whole = isValidName ? `${repository}${pinned ? '@' : ':'}` : image;
  const text = whole.length > NAME.letters ? `…${whole.slice(1 - NAME.letters)}` : whole;
  const tag = tagAround([0, 0], origin.tag, NAME.width - 4, 19);
  const rect = rectAt(1, 1, pinned ? 68 : tag.rect.w, tag.rect.h);
  const isLong = textWidth(text, 24, 'mono') + rect.w + 4 > NAME.width;
  return (
    <p className="origin-value" translate="no" data-long={isLong || undefined} title={image}>
      <span className="sr">{image}</span>
      <span aria-hidden>{text}</span>
      {isValidName && (
        <svg width={rect.w + 2} height={rect.h + 2} aria-hidden>
          {pinned ? (
            <CrateShape crate={crateOf(origin, pinned)} rect={rect} />
          ) : (
            <TagShape {...tag} rect={rect} />
          )}
        </svg>
      )}
    </p>
  );
}

function Head({ origin, controls }: Required<Pick<Props, 'origin' | 'controls'>>) {
  const { t } = useTranslation('origin');
  const { policy, isDefaultPolicy, owner } = origin;
  return (
    <div className="origin-head fields">
      <div>
        {controls.container ?? (
          <p className="origin-asks">{t('asks', { kind: parseKey(owner).kind })}</p>
        )}
        <Reference origin={origin} />
      </div>
      <div className="origin-policy">
        <p>imagePullPolicy {isDefaultPolicy && t('policy.default')}</p>
        <div className="origin-value" translate="no">
          {controlOr(controls.policy, policy)}
        </div>
        <p className="origin-rule">{t(`policy.${policy}`)}</p>
      </div>
    </div>
  );
}

interface PlannedProps {
  readonly plan: Plan;
  readonly content: Content;
  readonly controls: OriginControls;
  readonly head: ReactNode;
}

function Planned({ plan, content, controls, head }: PlannedProps) {
  const { t } = useTranslation('origin');
  const slot = (name: Slot, children: ReactNode, isDone?: boolean) =>
    plan.slots[name] && (
      <div
        className="origin-slot flex-row"
        data-slot={name}
        data-done={isDone}
        style={rectStyle(plan.slots[name])}
      >
        {children}
      </div>
    );
  const verb = (name: 'push' | 'load', isDone: boolean | undefined) =>
    slot(name, controlOr(controls[name], <span className="origin-verb">{name}</span>), isDone);
  return (
    <div className="origin-plan">
      <OriginDrawing plan={plan} />
      {slot('head', head)}
      {slot('build', controlOr(controls.build))}
      {verb('push', content.computer?.isPushed)}
      {verb('load', content.computer?.isLoaded)}
      {slot('describe', controlOr(controls.describe))}
      {slot(
        'pods',
        <>
          {(plan.size.width > TALL_WIDTH.most || controls.pods) && <b>{t('pods')}</b>}
          {controlOr(controls.pods)}
        </>,
      )}
      <OriginList {...content} />
    </div>
  );
}

/** Where an image comes from: the computer, the registry, and each node's cache and Pods. */
export function OriginPicture({ origin, box, controls: given, hasHeading }: Props) {
  const controls = given ?? {};
  // It has its box to itself, and needs no space for controls.
  const mustFit = !given && !hasHeading;
  const { t } = useTranslation('origin');
  const { scrolls } = use(PicturePlace);
  const content = contentOf(origin, t);
  const head = <Head {...{ origin, controls }} />;
  const layoutOf = (name: keyof typeof LABELS, plan: Plan, above = 0) => {
    const { width, height } = plan.size;
    const labels = { smallestText: LABELS[name], labelsGrow: true };
    return { name, plan, above, width, height: height + above, ...labels };
  };
  const wideFrom = scrolls || mustFit ? WIDE_FROM : WIDE_IN_LESSON_FROM;
  if (box.width < wideFrom && !(hasHeading && Number.isFinite(box.height))) {
    const plans = [tallPlan(content, clamp(box.width, TALL_WIDTH.least, TALL_WIDTH.most), t)];
    // The short plan cannot show how a loaded image reached the nodes.
    if (mustFit && !content.computer?.isLoaded) plans.push(shortPlan(content, t));
    const height = mustFit || !scrolls ? box.height - TALL_HEAD_MAX : Infinity;
    return (
      <div className="origin-picture" data-layout="tall">
        {head}
        <PictureFrame
          box={{ ...box, height }}
          layouts={plans.map((plan) => ({ ...layoutOf('tall', plan), scaleMax: 1 }))}
        >
          {({ layout: { plan } }) => <Planned {...{ plan, content, controls, head }} />}
        </PictureFrame>
      </div>
    );
  }
  const layouts = [layoutOf('wide', widePlan(content, t))];
  // The band has no space for controls.
  if (!given) layouts.push(layoutOf('low', lowPlan(content, t), hasHeading ? 0 : LOW_HEAD));
  return (
    <PictureFrame box={{ ...box, height: box.height - 1 }} layouts={layouts}>
      {({ layout: { plan, above } }) => (
        <div className="origin-picture" data-layout="wide">
          {above > 0 && <div style={{ height: above }}>{head}</div>}
          <Planned {...{ plan, content, controls, head }} />
        </div>
      )}
    </PictureFrame>
  );
}
