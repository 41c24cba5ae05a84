import type { Loan } from '../../base/item/Activity.ts';
import { send } from '../../base/item/itemStore.ts';
import type { Screen } from '../../base/screen/Screen.ts';
import { choosePace } from '../../base/session/choosePace.ts';
import { clusters } from '../../base/session/clusters.ts';
import { clusterShown, useCluster } from '../../base/stores/clusterStore.ts';
import { chooseNamespace, useContextOf } from '../../base/stores/contextStore.ts';
import { director } from '../../base/stores/Director.ts';
import { activateFile, dropVerdicts, useEditor } from '../../base/stores/editorStore.ts';
import { LESSON_PROFILE } from '../../base/stores/lessonStore.ts';
import { usePlayback } from '../../base/stores/playback.ts';
import { drawNamespace, select, useView } from '../../base/stores/viewStore.ts';
import { closeWhy } from '../../base/stores/whyStore.ts';
import type { HueList } from '../../base/stores/workloads.ts';
import { savedHues } from '../../base/stores/workloads.ts';
import { holdTerminals, resetTerminals } from '../../panels/terminal/resetTerminals.ts';
import type { Home } from './Home.ts';
import { addOwnFile } from './ownFiles.ts';
import { readOwnScreen, showOwnScreen } from './ownScreen.ts';
import { setHuesAside, takeHuesBack } from './switchHues.ts';

/** Drops what belongs to the cluster that is left. A running command must not reach the next one. */
function clearView(changeHues: () => void): void {
  director.pause();
  resetTerminals(addOwnFile);
  select('');
  drawNamespace('');
  dropVerdicts();
  closeWhy();
  // Until the next cluster is drawn, the old one would take its hues again.
  const stop = useCluster.subscribe(({ epoch }, was) => {
    if (epoch === was.epoch) return;
    stop();
    changeHues();
  });
}

/** Lends the page to the activities that run in one profile, while the user's cluster waits in its own. */
export abstract class ProfileLoan implements Loan {
  abstract readonly cluster: Loan['cluster'];
  abstract readonly profile: string;
  #screen: Partial<Screen> | undefined;
  #restoreTerminals: (() => void) | undefined;
  /** Those of a lesson that waits behind its Background. */
  #hues: HueList = [];

  /** The home is stored, because a reload can come at any point. */
  protected abstract readHome(): Home;
  protected abstract writeHome(home: Home): void;
  /** Saves what the user has done in the profile, before its cluster is deleted. */
  protected abstract putAway(): Promise<unknown>;
  /** Takes away what the activity has added to the page, and brings back the user's files. */
  protected abstract clearPage(): void;

  get isOpen(): boolean {
    return useContextOf.getState().profile === this.profile;
  }

  /** Notes the screen to return to, unless an earlier activity has. Returns it. */
  borrowScreen(screen = readOwnScreen()): Partial<Screen> {
    return (this.#screen ??= screen);
  }

  /** Prepares the page for another cluster in the profile. Send the order for that at once. */
  borrowCluster(changeHues: () => void): void {
    if (!this.isOpen) {
      const { profile } = useContextOf.getState();
      const [{ playing }, { pace }] = [usePlayback.getState(), useView.getState()];
      this.writeHome({ profile, playing, pace, file: useEditor.getState().active });
      this.#restoreTerminals ??= holdTerminals();
      this.#hues = savedHues().shown;
    }
    clearView(changeHues);
    chooseNamespace('default', this.profile);
  }

  async giveBack(): Promise<void> {
    try {
      await this.putAway();
      const all = await clusters.list();
      const others = all.map(({ name }) => name).filter((name) => name !== this.profile);
      // The user may have opened another profile.
      if (this.isOpen) await this.#openHome(others);
      if (others.length < all.length) await clusters.remove(this.profile);
    } finally {
      this.giveBackPage();
    }
  }

  /** Gives back all but the cluster, whose profile stays. */
  giveBackPage(): void {
    void send({ type: 'returned', loan: this });
    this.clearPage();
    if (this.#screen) showOwnScreen(this.#screen);
    this.#screen = this.#restoreTerminals = undefined;
  }

  async #openHome(profiles: readonly string[]): Promise<void> {
    const { profile, pace, playing, file } = this.readHome();
    const name = profiles.includes(profile) ? profile : profiles[0];
    choosePace(pace);
    clearView(name === LESSON_PROFILE ? () => setHuesAside(this.#hues) : takeHuesBack);
    await (name ? clusters.open(name) : clusters.start('lab', { controlPlanes: 3, workers: 3 }));
    if (playing) director.play();
    await clusterShown();
    this.#restoreTerminals?.();
    activateFile(file);
  }
}
