import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { TextKeys } from '../../base/kit/translate.ts';
import type { Finding } from '../../../protocol/problems.ts';
import { Button } from '../../base/kit/Button.tsx';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { readCluster, useCluster } from '../../base/stores/clusterStore.ts';
import { director } from '../../base/stores/Director.ts';
import { useCan } from '../../base/stores/permissions.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { useScene } from '../../base/stores/sceneStore.ts';
import type { Hop } from '../../base/story/Hop.ts';
import { probeSource } from '../../views/scenes/probe/entry.ts';
import { SCENE_ENTRIES, secondScene } from './sceneCues.ts';
import type { SceneSource } from '../../views/scenes/SceneEntry.ts';

/** Returns whether a Pod (`default/web`) has an owner that exists. */
function hasOwner(name: string): boolean {
  const { pods, objects } = readCluster();
  return [...pods.values()].some((p) => `${p.namespace}/${p.name}` === name && p.owner in objects);
}

/** Returns how the names of the Events begin whose Pod has a problem with a probe. */
function probeEvents(problems: readonly Finding[]): string | undefined {
  const problem = problems.find((p) => p.id === 'readiness-fails' || p.failedProbes);
  return problem?.pods[0]?.replace(/^Pod\/(.*)/, '$1.');
}

function Link({
  source,
  name,
  id = 'show-how',
}: {
  readonly source: SceneSource;
  readonly name: TextKeys['story'];
  readonly id?: string;
}) {
  const { t } = useTranslation('story');
  const [isMissing, setMissing] = useState(false);
  const isReplayable = useCluster((s) => Boolean(s.past) && !s.large);
  if (!isReplayable) return null;
  if (isMissing) return <span className="why">{t('showHow.none')}</span>;
  const load = async () => {
    if (!(await fetchClicked(source.code))) return undefined;
    const scene = await source.load();
    setMissing(!scene);
    return scene;
  };
  return (
    <Button
      className="show-how"
      data-id={`button/${id}`}
      onClick={() => director.scenes.open(load)}
    >
      {t(name)}
    </Button>
  );
}

/** Opens the scene of the failures that an Event (`default/web.18a2`) counts. */
export function ProbeLink({ event }: { readonly event: string }) {
  return <Link key={event} source={probeSource({ event })} name="showHow.probe" />;
}

/** Offers the newest second story that has begun, until the user's next action. */
export function SecondSceneLink() {
  const story = usePlayback((p) => p.story);
  const lit = usePlayback((p) => p.lit);
  const isStory = useScene((s) => s.owner === 'story' || s.owner === 'panel');
  const offers = useMemo(() => story?.hops.map((hop) => secondScene(hop, story)) ?? [], [story]);
  const index = offers.slice(0, lit).findLastIndex(Boolean);
  const second = offers[index];
  if (!second || !isStory) return null;
  const key = story?.hops[index]?.row;
  return <Link key={key} source={second.source} name={second.offer} id="second-scene" />;
}

/** Opens the scene that explains the caption's hop, or after the story that of a probe that fails. */
export function HowLink({ hop }: { readonly hop: Hop | undefined }) {
  const hops = usePlayback((p) => p.story?.hops) ?? [];
  const isAtEnd = usePlayback((p) => p.lit >= hops.length);
  const isStory = useScene((s) => s.owner === 'story' || s.owner === 'lesson');
  const hasScene = useScene((s) => s.scene !== undefined);
  const event = useProblems(probeEvents);
  if (!useCan('seeCauses') || hasScene) return null;
  const source =
    isStory &&
    hop &&
    SCENE_ENTRIES.map(({ explain }) => explain?.(hop, hops, hasOwner)).find(Boolean);
  if (source) return <Link key={hop.row} source={source} name="showHow" />;
  return event && (isAtEnd || !hop) && <ProbeLink event={event} />;
}
