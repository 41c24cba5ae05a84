import { parseKey } from '../../../../protocol/keys.ts';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';
import { ChangeMark } from '../../../base/draw/ChangeMark.tsx';
import type { Say } from '../../../base/draw/rules/DrawnRule.ts';
import { Outline } from '../../../base/draw/rules/Outline.tsx';
import type { PodSlot } from '../../../base/graph/arrangePods.ts';
import { textWidth } from '../../../base/kit/textWidth.ts';
import type { MapMarks, PodFacts } from './mapMarks.ts';
import type { PodMarks } from '../drawing/PodMarks.ts';
import './mapRules.css';

/** What a tile needs for its chip, its mark and its workload's name or the start of it, and the size of a note's text, px. */
const NAME_ROOM = 92;
const STEM_ROOM = 68;
const TEXT = 12;
/** A slimmer outline has no room to say why, or for its letter as well. */
const WORDED_FROM = 110;
const LETTERED_FROM = 180;

function noteOf({ isNew, priority, isKept }: PodFacts, room: number, hasVersion: boolean, t: Say) {
  const fresh = isNew && !hasVersion ? t('change:new') : '';
  const rank = priority === undefined ? '' : t('priority.of', { value: priority });
  const said = isKept ? t('refused.evict') : rank;
  const short = isKept ? t('kept') : String(priority ?? '');
  const widthOf = (texts: readonly string[]): number =>
    texts.reduce((sum, text) => sum + (text ? textWidth(text, TEXT) + 10 : 0), 0);
  const forms = [[fresh, said], ...(said ? [['', said] as const] : [])] as const;
  // The least form may take a part of the name's room.
  const brief = short ? (['', short] as const) : ([fresh, ''] as const);
  const least = widthOf(brief) <= room - STEM_ROOM ? brief : (['', ''] as const);
  const [tag, text] = forms.find((form) => widthOf(form) <= room - NAME_ROOM) ?? least;
  const spoken = [fresh, said].filter(Boolean).join(', ');
  if (spoken === '') return undefined;
  const content = (
    <span className="pod-note" data-kept={isKept || undefined} aria-hidden>
      {tag && <ChangeMark is="new" />}
      {text}
    </span>
  );
  const width = widthOf([tag, text]);
  return { content: width > 0 && content, width, spoken };
}

function outlineOf(pod: MapMarks['deleted'][number]) {
  const { namespace, name } = parseKey(pod.key);
  const why = pod.why === 'owner' ? 'deleted' : pod.why;
  const draw = ({ uid, w, h }: PodSlot) => (
    <li key={uid} className="pod-outline" style={{ width: w, height: h }} data-gone={pod.key}>
      <Outline
        object={{ ...pod, count: 1 }}
        data-narrow={(w >= WORDED_FROM && w < LETTERED_FROM) || undefined}
      >
        <span className={w < WORDED_FROM ? 'sr' : undefined}>
          <ChangeMark is={why} />
        </span>
      </Outline>
    </li>
  );
  return { uid: pod.uid, namespace, name, workload: '', class: 'good', draw } as const;
}

/** Returns what the tiles and the tanks of the map draw of its marks. */
export function drawPodMarks({ pods, deleted }: MapMarks, t: Say): PodMarks {
  const byNode = groupedBy(deleted, ({ node }) => parseKey(node).name);
  return {
    notes: new Map(
      [...pods].map(([key, facts]) => [key, (room, tagged) => noteOf(facts, room, tagged, t)]),
    ),
    outlines: new Map([...byNode].map(([node, some]) => [node, some.map(outlineOf)])),
  };
}
