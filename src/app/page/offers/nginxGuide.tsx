import { computedKey } from '../../base/kit/translate.ts';
import type { PodRow } from '../../../protocol/rows.ts';
import { reportFailure } from '../../base/stores/failureStore.ts';
import { openBreaking } from '../../panels/breaking/openBreaking.tsx';
import { startCourse } from '../curriculum/bar/startCourse.ts';
import type { ClusterView } from '../../base/stores/ClusterView.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { namespaceOf, useContextOf } from '../../base/stores/contextStore.ts';
import { director } from '../../base/stores/Director.ts';
import type { EditorFile } from '../../base/stores/editorStore.ts';
import { FIRST_FILE } from '../../base/stores/editorStore.ts';
import { replayStory } from '../../base/stores/replay.ts';
import type { Scene } from '../../base/stores/Scene.ts';
import type { Hop } from '../../base/story/Hop.ts';
import type { Guide } from './Guide.ts';
import { OfferCards } from './OfferCards.tsx';
import type { Offer } from './offers.ts';
import { isOffered, OFFERS, openShop } from './offers.ts';
import { quiet } from './onQuiet.ts';

/** The caption's links before the first offer and after the last. */
const AGAIN = { text: 'story:again', act: replayStory } as const;
const COURSE = { text: 'offers:course', act: () => void startCourse() } as const;

function ownPods({ pods }: ClusterView): readonly PodRow[] {
  const namespace = namespaceOf(useContextOf.getState());
  return [...pods.values()].filter((p) => p.namespace === namespace);
}

function nginxPods(cluster: ClusterView): readonly PodRow[] {
  return ownPods(cluster).filter((p) => p.labels['app'] === 'nginx');
}

/** The three offers for the first nginx. Those not yet taken come back after each. A fourth leads on to the shop. */
class NginxGuide implements Guide {
  busy = false;
  #left = Object.keys(OFFERS) as Offer[];
  /** What the caption reports: the offer that was taken last, if it worked. */
  #done: Offer | 'first' | 'failed' = 'first';

  wrote({ text }: EditorFile): boolean {
    return this.busy && isOffered(text);
  }

  opensAt({ code, params }: Hop): boolean {
    const isReady = code === 'request.status' && params['note'] === 'Running, ready';
    return isReady && this.#done === 'first' && !this.busy && params['kind'] === 'Pod';
  }

  isDue(): boolean {
    const pods = nginxPods(readCluster());
    if (this.#done === 'break' && pods.every((p) => p.restarts === 0)) return false;
    return this.#done !== 'failed' && pods.length > 0 && pods.every((p) => p.class === 'good');
  }

  scene(dismiss: () => void): Scene {
    const pods = nginxPods(readCluster());
    const left = this.#left;
    const cards = { pods: ownPods(readCluster()), left };
    const node = pods[0]?.node ?? '';
    const caption = computedKey(`offers:${left.length > 0 ? 'next' : 'end'}.${this.#done}`);
    const params = { node, pods: pods.length };
    const onTake = (offer: Offer | 'users'): void => {
      if (offer !== 'users') return void this.#take(offer);
      dismiss();
      director.play();
      openShop().catch(reportFailure);
    };
    return {
      kind: 'offers',
      beats: [{ name: 'offers:name', caption, params, ms: 0, result: 'good' }],
      OnMap: () => left.length > 0 && <OfferCards {...cards} onTake={onTake} onClose={dismiss} />,
      staysWhile: (cluster) => pods.some((p) => cluster.pods.get(p.uid)),
      ...(this.#done === 'first' && { link: AGAIN }),
      ...(this.#done === 'break' && {
        link: { text: 'offers:break.more', act: () => void openBreaking(node, 'pods') },
      }),
      ...(left.length === 0 && { link: COURSE }),
    };
  }

  async #take(offer: Offer): Promise<void> {
    const [pod] = nginxPods(readCluster());
    if (!pod) return;
    this.busy = true;
    this.#left = this.#left.filter((o) => o !== offer);
    director.scenes.close();
    director.play();
    this.#done = (await OFFERS[offer](pod).catch(reportFailure)) ? offer : 'failed';
    await quiet();
    this.busy = false;
  }
}

/** Returns the guide for the first file, unless a workload runs nginx already. */
export function nginxGuide(file: EditorFile): Guide | undefined {
  const isFirst = file.text.trim() === FIRST_FILE.text;
  return isFirst && nginxPods(readCluster()).every((p) => p.owner === '')
    ? new NginxGuide()
    : undefined;
}
