import { use, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { kindAndName, parseKey } from '../../../../protocol/keys.ts';
import type { WhatIfEvent } from '../../../../protocol/storage.ts';
import { PicturePlace } from '../../../base/draw/Place.ts';
import { useBox } from '../../../base/draw/useBox.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';
import { Loading } from '../../../base/kit/Loading.tsx';
import { useShownChoice } from '../../../base/screen/shownChoices.ts';
import { director } from '../../../base/stores/Director.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { LiveProblem } from '../problems/LiveProblem.tsx';
import { ScrollCue } from '../ScrollCue.tsx';
import { SubviewFrame } from '../SubviewFrame.tsx';
import { causeOf } from './facts/causeOf.ts';
import { boardRow, chooseLanes, pathName, tellingRows } from './facts/lanes.ts';
import { storageCaption } from './facts/storageCaption.ts';
import type { StorageFacts } from './facts/StorageFacts.ts';
import type { Telling } from './facts/words.ts';
import { ROWS_MAX, WIDE_FROM } from './layout/plansFor.ts';
import { StoragePicture } from './StoragePicture.tsx';
import { useStorage } from './useStorage.ts';
import { WhatIfBar } from './WhatIfBar.tsx';
import { Choice } from '../../../base/draw/Choice.tsx';

const OF_FAILED_NODES = new Set(['deadNode', 'countdown', 'nodeDown', 'needsZone']);

interface PathMenuProps {
  readonly facts: StorageFacts;
  readonly isWide: boolean;
  readonly path: string | undefined;
  readonly onChoose: (path: string) => void;
}

/** Chooses a path, if the picture cannot show them all. */
function PathMenu({ facts, isWide, path, onChoose }: PathMenuProps) {
  const { t } = useTranslation('storage');
  const groups = groupedBy(tellingRows(facts), pathName);
  const hasBoard = facts.claims.some(({ name }) => boardRow(facts, name));
  const showsAll = isWide && !hasBoard && chooseLanes(facts, { most: ROWS_MAX }).omitted === 0;
  if (groups.size < 2 || (showsAll && !facts.path)) return null;
  const values = [...groups.keys()];
  const textOf = (name: string) =>
    [...new Set([groups.get(name)![0]!.row.path || name, name])].join(' · ');
  return (
    <label className="storage-path flex-row">
      {t('head.path')}
      <Choice
        className="btn"
        data-id="storage/path"
        value={path && groups.has(path) ? path : values[0]}
        {...{ values, textOf, onChoose }}
      />
    </label>
  );
}

function subjectsIn({ subject, claims, volumes, pods }: StorageFacts): readonly string[] {
  const keys = [...claims, ...volumes, ...pods].map(({ key }) => key);
  return [subject, ...keys, ...pods.map(({ workload }) => workload)];
}

/** Returns the resting caption. A story or a failed node would hide it, so it is claimed when it answers the reader. */
function useCaption(telling: Telling | undefined): string {
  const text = telling ? storageCaption(telling) : '';
  const isClaimed =
    !!telling && (!!telling.whatIf || OF_FAILED_NODES.has(causeOf(telling.facts).cause));
  useEffect(() => {
    return isClaimed ? director.captions.claimNote('cell', { text }) : undefined;
  }, [text, isClaimed]);
  return text;
}

function OpenedStorage({ subject }: { readonly subject: string }) {
  const { t } = useTranslation('storage');
  const worded = useWorded();
  const [event, setEvent] = useState<WhatIfEvent>();
  const [path, setPath] = useState<string>();
  const { key, facts, isAsking, hasTried, tryIt } = useStorage(subject, path);
  const [{ width, height }, setElement, element] = useBox();
  const { scrolls } = use(PicturePlace);
  const isWide = width >= WIDE_FROM;
  const pending = facts && boardRow(facts, path);
  const offered = (!pending && facts?.whatIf) || [];
  const whatIf = offered.find((each) => each.event === event);
  useShownChoice('whatIf', whatIf?.event);
  useShownChoice('path', path);
  const telling = facts && { facts, whatIf, t, worded };
  const caption = useCaption(telling);
  const subjects = pending ? [pending.claim!.key] : facts ? subjectsIn(facts) : [];
  const problem = useProblems((all) => all.find(({ storage = '' }) => subjects.includes(storage)));
  const callout = problem && (
    <div className={`problem framed storage-problem ${problem.tone}`}>
      <LiveProblem problem={problem} isInPicture />
    </div>
  );
  const { namespace, name } = parseKey(facts?.subject ?? key);
  return (
    <SubviewFrame
      path={[namespace, name]}
      name={t('name')}
      caption={caption}
      className="storage-view flex-column"
      aria-label={t('name')}
      data-id="region/storage"
    >
      {facts && <PathMenu {...{ facts, isWide, path }} onChoose={setPath} />}
      <div className="storage-room" ref={setElement}>
        {telling && width > 0 && (
          <StoragePicture
            {...{ telling, path }}
            box={{ width, height: isWide || !scrolls ? height : Infinity }}
            callout={pending && isWide && callout}
            isLive
          />
        )}
        {isAsking && <Loading />}
        {!facts && !isAsking && (
          <div className="empty-state">
            <h2 className="heading">{name ? t('empty', { name: kindAndName(key) }) : t('name')}</h2>
            <p>{t(hasTried ? 'empty.tried' : name ? 'empty.named' : 'empty.text')}</p>
          </div>
        )}
        <ScrollCue scroller={element} />
      </div>
      {!(pending && isWide) && callout}
      <WhatIfBar
        {...{ offered, hasTried }}
        chosen={whatIf}
        onChoose={setEvent}
        onTry={(chosen) => {
          setEvent(undefined);
          tryIt(chosen);
        }}
      />
    </SubviewFrame>
  );
}

/** The subview `storage`. Another subject starts without the choices of the last one. */
export function StorageView({ subject }: { readonly subject: string }) {
  return <OpenedStorage key={subject} subject={subject} />;
}
