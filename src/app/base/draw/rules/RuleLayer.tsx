import { type CSSProperties, type ReactNode, use, useLayoutEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { parseKey } from '../../../../protocol/keys.ts';
import { Button } from '../../kit/Button.tsx';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';
import { useEscape } from '../../kit/useEscape.ts';
import type { DrawnRule } from './DrawnRule.ts';
import { Outline } from './Outline.tsx';
import { type Ground, placeRules, type RuleSpot, type RuleWish } from './placeRules.ts';
import { RuleMark } from './RuleMark.tsx';
import { type AnchoredRule, COUNT_SIZE, countedTabs, RULE_TEXT, tabSize } from './tabs.ts';
import { Controls } from '../Controls.tsx';
import { PicturePlace } from '../Place.ts';

/** A rule with what is drawn in and around it. */
export interface LaidRule extends AnchoredRule {
  /** Its refused object is drawn above it, because no card has a slot for that. */
  readonly hasOutline?: boolean;
  /** The buttons that it has whenever it is open. */
  readonly buttons?: ReactNode;
  /** It must not be wider than this, unless it is selected. */
  readonly widthMax?: number | undefined;
  readonly showHow?: (() => void) | undefined;
}

/** An open rule at its spot. */
export type OpenRule = RuleSpot & Pick<DrawnRule, 'id' | 'place'>;

interface Props {
  readonly rules: readonly LaidRule[];
  readonly ground: Ground;
  /** The id of the rule that the user has pressed, or ''. */
  readonly selected: string;
  readonly onSelect: (id: string) => void;
  /** Gets all spots, and that of the first open rule. */
  readonly onPlaced?: ((spots: readonly RuleSpot[], open?: OpenRule) => void) | undefined;
  readonly children?: ReactNode;
}

/** The tabs of one frame that are only counted. */
interface Count extends Pick<AnchoredRule, 'anchor'> {
  readonly place: string;
  readonly ids: readonly string[];
}

type Spots = ReadonlyMap<string, RuleSpot | undefined>;

/** A slimmer pair has only its values. */
export const LABELLED_FROM = 175;

const keyOf = ({ rule }: AnchoredRule): string => `${rule.id} ${rule.place}`;

function countsOf(rules: readonly LaidRule[], unfolded: string): readonly Count[] {
  const framed = rules.filter(({ edge, rule }) => edge === 'top' && rule.place !== unfolded);
  return [...groupedBy(framed, ({ rule }) => rule.place)].flatMap(([place, some]) => {
    const ids = countedTabs(some).map(({ rule }) => rule.id);
    return ids.length > 0 ? { place, ids, anchor: some[0]!.anchor } : [];
  });
}

/** Returns the size of an open rule with its outline. */
function openSizeOf(element: HTMLElement): RuleWish['open'] {
  const above = element.querySelector<HTMLElement>('.rule-mark')!.offsetTop;
  return { width: element.offsetWidth, height: element.offsetHeight, above };
}

function styleOf(spot: RuleSpot | undefined): CSSProperties {
  if (!spot) return { visibility: 'hidden' };
  const { box, beak } = spot;
  return { left: box.x, top: box.y, '--beak': beak && `${beak.at}px` } as CSSProperties;
}

interface ItemProps extends Pick<Props, 'selected' | 'onSelect'> {
  readonly laid: LaidRule;
  readonly spot: RuleSpot | undefined;
}

function Item({ laid, spot, selected, onSelect }: ItemProps) {
  const { t } = useTranslation('ruleMarks');
  const { rule, isOpen, hasOutline, buttons, showHow } = laid;
  const isSelected = rule.id === selected;
  const how = isSelected && showHow;
  const maxWidth = isSelected ? undefined : laid.widthMax;
  // Away from its edge, a rule has to name it.
  const isDocked = spot?.isDocked;
  const isOutside = spot?.beak && laid.edge === 'inside' && laid.widthMax === undefined;
  const title =
    isDocked || spot?.isAway || isOutside
      ? `${parseKey(rule.place).name} · ${rule.title}`
      : rule.title;
  return (
    <div
      className="rule-spot"
      style={{ ...styleOf(spot), maxWidth }}
      data-slim={(maxWidth !== undefined && maxWidth < LABELLED_FROM) || undefined}
      data-beak={spot?.beak?.side}
      data-docked={isDocked || undefined}
      data-place={rule.place}
    >
      {isOpen && hasOutline && rule.absent && (
        <Outline object={rule.absent} isRefused>
          {t('notCreated')}
        </Outline>
      )}
      <RuleMark
        rule={{ ...rule, title }}
        {...{ isOpen, isSelected }}
        onPress={() => onSelect(isSelected ? '' : rule.id)}
      >
        {isOpen && (buttons || how) && (
          <Controls>
            <div className="rule-buttons">
              {buttons}
              {how && (
                <Button look="link" data-id="button/rule-how" onClick={how}>
                  {t('story:showHow')}
                </Button>
              )}
            </div>
          </Controls>
        )}
      </RuleMark>
    </div>
  );
}

/** Draws rules over a picture, in its pixels. It moves nothing of the picture. */
export function RuleLayer({ rules, ground, onPlaced, children, ...choice }: Props) {
  const { t } = useTranslation('ruleMarks');
  const { selected, onSelect } = choice;
  const layer = useRef<HTMLDivElement>(null);
  const [spots, setSpots] = useState<Spots>(new Map());
  const [unfolded, unfold] = useState('');
  const counts = countsOf(rules, unfolded);
  const isCounted = ({ rule }: LaidRule) => counts.some(({ ids }) => ids.includes(rule.id));
  const drawn = rules.filter((laid) => laid.isOpen || !isCounted(laid));
  const { hasControls } = use(PicturePlace);
  useEscape(hasControls && selected !== '' && (() => onSelect('')), 'view');
  useLayoutEffect(() => {
    const elements = layer.current!.querySelectorAll<HTMLElement>('.rule-spot[data-place]');
    const wishes = drawn.map((laid, i): RuleWish => {
      const { rule, anchor, edge, isOpen } = laid;
      const open = isOpen && rule.body ? openSizeOf(elements[i]!) : undefined;
      const hasTab = !open || (rule.brief !== undefined && !isCounted(laid));
      const tab = hasTab ? tabSize(rule) : undefined;
      return {
        anchor,
        edge,
        open,
        tab,
        insists: rule.id === selected,
        stays: laid.widthMax !== undefined,
      };
    });
    const more = counts.map(({ anchor }): RuleWish => ({ anchor, edge: 'top', tab: COUNT_SIZE }));
    // A count is at the end of its edge.
    const placed = placeRules([...more, ...wishes], ground);
    const keys = [...counts.map(({ place }) => place), ...drawn.map(keyOf)];
    setSpots(new Map(keys.map((key, i) => [key, placed[i]])));
    const first = wishes.findIndex(({ open }) => open);
    const { id, place } = drawn[first]?.rule ?? {};
    const spot = placed[more.length + first];
    const open = id && place && spot ? { ...spot, id, place } : undefined;
    onPlaced?.(
      placed.flatMap((spot) => spot ?? []),
      open,
    );
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- the lists follow from these
  }, [rules, ground, selected, unfolded, onPlaced]);
  return (
    <div
      ref={layer}
      className="rule-layer"
      style={{ fontSize: `max(${RULE_TEXT}px, var(--least-type, 0px))` }}
    >
      {children}
      {drawn.map((laid) => (
        <Item key={keyOf(laid)} laid={laid} spot={spots.get(keyOf(laid))} {...choice} />
      ))}
      {counts.map(({ place, ids }) => {
        const count = ids.filter((id) => !drawn.some(({ rule }) => rule.id === id)).length;
        return (
          count > 0 && (
            <div key={place} className="rule-spot rule-mark" style={styleOf(spots.get(place))}>
              <Button look="plain" label={t('moreRules', { count })} onClick={() => unfold(place)}>
                +{count}
              </Button>
            </div>
          )
        );
      })}
    </div>
  );
}
