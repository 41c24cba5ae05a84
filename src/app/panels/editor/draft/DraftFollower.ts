import { equalJson } from '../../../../engine/go/json/jsonValue.ts';
import { followsFromRejection } from '../../../../clients/kubectl/apply/followsFromRejection.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { KubariumError } from '../../../../protocol/Kubarium.ts';
import type { Clock } from '../../../base/kit/Timer.ts';
import { Timer } from '../../../base/kit/Timer.ts';
import { session } from '../../../base/session/session.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { readCluster, useCluster } from '../../../base/stores/clusterStore.ts';
import { namespaceOf, useContextOf } from '../../../base/stores/contextStore.ts';
import type { Draft, NoDraft } from '../../../base/stores/draftStore.ts';
import {
  endDraft,
  resumeDraft,
  suspendDraft,
  updateDraft,
  useDraft,
} from '../../../base/stores/draftStore.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { useApplying } from '../apply/applying.ts';
import type { CheckedText } from '../diagnostics/followText.ts';
import { outcomeOf } from '../apply/outcomeOf.ts';
import type { DraftDetails } from './draftDetails.ts';
import { setDraftDetails } from './draftDetails.ts';
import type { DraftInput } from './draftInput.ts';
import { draftInput, renamedSince } from './draftInput.ts';
import { TEXT_MAX } from './fileDocuments.ts';
import { runDraft } from './runDraft.ts';
import { storedNow } from './storedNow.ts';

const OBJECTS_MAX = 50;
const UPDATING_MS = 1000;

const objectsIn = ({ versions }: DraftInput) =>
  versions.flatMap(({ document, applied = document }) => applied.objects);

const outlinesIn = ({ versions }: DraftInput) => versions.flatMap(({ outline }) => outline ?? []);

const isBig = (input: DraftInput): boolean =>
  readCluster().large || objectsIn(input).length > OBJECTS_MAX;

/** Both pictures must have the same Namespaces unfolded. */
function openNamespaces(input: DraftInput): readonly string[] {
  const drawn = useApplication.getState().facts?.namespaces.filter((ns) => ns.complete) ?? [];
  const written = objectsIn(input).flatMap(({ key }) => parseKey(key).namespace || []);
  return [...new Set([...drawn.map(({ name }) => name), ...written])];
}

async function draftOf({ input, run }: DraftDetails, earlier?: DraftInput): Promise<Draft> {
  const outlines = outlinesIn(input);
  const stored = await storedNow(outlines.map(({ key }) => key));
  const absent = [
    ...run.applied.flatMap(({ rejected = [] }) => rejected),
    ...input.versions.flatMap(({ document, applied }) => (applied ? [] : document.objects)),
  ];
  return {
    ...run.result,
    problems: run.result.problems.filter(
      (problem) => !absent.some((object) => followsFromRejection(problem, object)),
    ),
    unfinished: outlines.filter(({ key }) => !stored[key]),
    renamed: renamedSince(earlier, input),
  };
}

/** Computes the draft of a file or a folder whenever it is wanted and its text has changed. Passing time computes none. */
export class DraftFollower {
  readonly #updating: Timer;
  readonly #subscriptions: readonly (() => void)[];
  #checked: CheckedText | undefined;
  #input: DraftInput | undefined;
  /** The input whose draft is under way or done, and how to stop that. */
  #current: { readonly input: DraftInput; readonly controller: AbortController } | undefined;
  #last: DraftDetails | undefined;
  /** Actions before this time are part of the copy, even if the page hears of them later, µs. */
  #since = session.now;
  #wasSlow = false;
  /** The user has asked for a draft that has had nothing to show yet. */
  #showsEmpty = false;

  constructor(clock: Clock) {
    this.#updating = new Timer(clock);
    this.#subscriptions = [
      useDraft.subscribe(({ wanted }, was) => {
        if (wanted === was.wanted || (wanted === 'edit' && was.wanted === 'button')) return;
        this.#forget();
        if (!wanted) setDraftDetails(undefined);
        // An edit is followed by its checked text.
        else if (wanted === 'button') this.#update();
      }),
      useApplying.subscribe(({ pending }, was) => {
        if (!was.pending || pending) return;
        // An edit during the Apply has copied a cluster that had only some of its objects.
        if (useDraft.getState().wanted) this.#restart();
        else endDraft();
      }),
      useCluster.subscribe(({ epoch }, was) => epoch === was.epoch || this.#outdate()),
      useContextOf.subscribe((now, was) => namespaceOf(now) === namespaceOf(was) || endDraft()),
      useApplication.subscribe(({ action }, was) => {
        const at = action?.effects.at ?? -1;
        const isNew = was.facts && at !== was.action?.effects.at;
        if (isNew && at >= this.#since && !useApplying.getState().pending) this.#outdate();
      }),
    ];
  }

  /** Takes the file after an edit. */
  take(checked: CheckedText): void {
    if (!this.#checked) resumeDraft(checked.file.id);
    this.#checked = checked;
    this.#update();
  }

  stop(): void {
    for (const unsubscribe of this.#subscriptions) unsubscribe();
    this.#forget();
    setDraftDetails(undefined);
    // Another file may have asked for its own draft by now.
    if (this.#checked?.file.id === useEditor.getState().active) suspendDraft();
  }

  /** The cluster has changed. If only the first draft is still on its way, it begins again. */
  #outdate(): void {
    if (this.#current && !this.#last) this.#restart();
    else endDraft();
  }

  #restart(): void {
    this.#forget();
    this.#update();
  }

  #cancel(): void {
    this.#current?.controller.abort();
    this.#current = undefined;
  }

  #forget(): void {
    this.#cancel();
    this.#updating.clear();
    this.#last = undefined;
    this.#since = session.now;
    this.#showsEmpty = false;
  }

  #update(): void {
    const { wanted } = useDraft.getState();
    const checked = this.#checked;
    if (checked?.file.id !== useEditor.getState().active) return;
    const isLong = checked.sent.reduce((sum, { settled }) => sum + settled.length, 0) > TEXT_MAX;
    const isAsked = wanted === 'button';
    if (isLong && !isAsked) return wanted && this.#showCluster({ why: 'costly' });
    // The valid versions are followed even while no draft is wanted.
    const input = draftInput(checked, namespaceOf(useContextOf.getState()), this.#input);
    this.#input = input;
    if (!wanted) return;
    const begun = this.#current?.input;
    if (begun?.text === input.text && equalJson(outlinesIn(begun), outlinesIn(input))) {
      // Only lines have moved, so the picture stays as it is.
      if (this.#last?.run.text === input.text && useDraft.getState().shows === 'draft')
        setDraftDetails({ ...this.#last, input });
      return;
    }
    const isCostly = this.#wasSlow || isBig(input);
    if (isCostly && !isAsked) return this.#showCluster({ why: 'costly' });
    this.#cancel();
    const controller = new AbortController();
    this.#current = { input, controller };
    this.#showsEmpty ||= isAsked;
    if (!this.#updating.running)
      this.#updating.set(() => updateDraft({ isUpdating: true }), UPDATING_MS);
    this.#compute(input, isAsked, controller.signal).catch(({ code, message }: KubariumError) => {
      if (controller.signal.aborted) return;
      this.#showCluster(code === 'TooLarge' ? { why: 'tooLarge' } : { why: 'failed', message });
    });
  }

  async #compute(input: DraftInput, isAsked: boolean, signal: AbortSignal): Promise<void> {
    const last = this.#last;
    const nodes = readCluster().machines.length;
    const request = { ...input, open: openNamespaces(input), nodes, isAsked };
    const run =
      last?.run.text === input.text
        ? last.run
        : await runDraft(request, session.order.bind(session), signal);
    signal.throwIfAborted();
    if ('why' in run) return this.#showCluster(run);
    const draft = await draftOf({ input, run }, last?.input);
    signal.throwIfAborted();
    // What was slow only because of a limit follows the typing again as soon as it is within that.
    this.#wasSlow = run.isSlow && !isBig(input);
    this.#last = { input: this.#input!, run };
    const changes =
      draft.unfinished.length > 0 || run.applied.some((one) => outcomeOf(one) !== 'unchanged');
    if (changes) this.#showsEmpty = false;
    this.#show(changes || this.#showsEmpty ? draft : undefined, undefined);
  }

  #showCluster(noDraft: NoDraft): void {
    this.#forget();
    this.#show(undefined, noDraft);
  }

  #show(draft: Draft | undefined, noDraft: NoDraft | undefined): void {
    this.#updating.clear();
    setDraftDetails(draft && this.#last);
    const shows = draft ? 'draft' : 'now';
    updateDraft({ draft, shows, noDraft, wanted: 'edit', isUpdating: false });
  }
}
