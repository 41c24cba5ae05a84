import { create } from 'zustand';

/** The minikube profile in which lessons run, beside the visitor's own clusters. */
export const LESSON_PROFILE = 'lesson-lab';

/** The folder of the open writing lesson, such as `shop`, or ''. */
export const useProject = create<string>(() => '');

/** Records the folder of the lesson that opens or closes. */
export function setProject(name: string): void {
  useProject.setState(name, true);
}

/** The Namespace that the task or an earlier one names, or ''. */
export const useNamedNamespace = create<string>(() => '');

/** Records the Namespace of the task that begins. */
export function setNamedNamespace(name: string): void {
  useNamedNamespace.setState(name, true);
}

/** The keys of the objects that the task is about. Each task has a new list. */
export const useTaskObjects = create<readonly string[]>(() => []);

/** Records the objects of the task that begins. */
export function setTaskObjects(keys: readonly string[]): void {
  useTaskObjects.setState(keys, true);
}

/** The element over the live cluster in which a finished task draws Before and After. */
export const useResultPlace = create<HTMLElement | null>(() => null);

/** Is the `ref` of that element. */
export function setResultPlace(place: HTMLElement | null): void {
  useResultPlace.setState(place, true);
}

/** The element beside the editor in which a writing lesson shows its examples. */
export const useExamplePlace = create<HTMLElement | null>(() => null);

/** Is the `ref` of that element. */
export function setExamplePlace(place: HTMLElement | null): void {
  useExamplePlace.setState(place, true);
}

interface TaskCompletion {
  /** The images that the task asks for. */
  readonly images: readonly string[];
  /** The kinds that the learner has written in earlier lessons. */
  readonly kinds: readonly string[];
}

/** What completion knows about the open task. */
export const useTaskCompletion = create<TaskCompletion>(() => ({ images: [], kinds: [] }));

/** Records that for the task that begins. */
export function setTaskCompletion(completion: TaskCompletion): void {
  useTaskCompletion.setState(completion);
}

/** The element of the top bar in which the course page draws its own buttons. An embed has none. */
export const useBarSlot = create<HTMLElement | null>(() => null);

/** Is the `ref` of that element. */
export function setBarSlot(slot: HTMLElement | null): void {
  useBarSlot.setState(slot, true);
}

/** Whether the page shows symptoms only, as in troubleshooting lessons, the exam and puzzles. */
export const useCausesHidden = create<boolean>(() => false);

const hiders = new Set<string>();

/** Hides the causes for a lesson or a puzzle. They show again when neither asks for that. */
export function hideCauses(by: 'lesson' | 'puzzle', isHidden: boolean): void {
  if (isHidden) hiders.add(by);
  else hiders.delete(by);
  useCausesHidden.setState(hiders.size > 0, true);
}

/** The address at which a writing lesson's app has its page, such as `pod/web:9898`, or ''. */
export const useProjectAddress = create<string>(() => '');

/** Records the address of the task that begins. */
export function setProjectAddress(address: string): void {
  useProjectAddress.setState(address, true);
}

/** A button beside the simulated browser's page, in the page's language and with its variables filled in. */
export interface TaskButton {
  readonly label: string;
  readonly request: string;
  readonly method: string;
  readonly body: string | undefined;
  /** What each status means. */
  readonly responses: Readonly<Record<string, string>>;
}

/** The buttons of the task, or of an earlier one. */
export const useTaskButtons = create<readonly TaskButton[]>(() => []);

/** Records the buttons of the task that begins. */
export function setTaskButtons(buttons: readonly TaskButton[]): void {
  useTaskButtons.setState(buttons, true);
}

/** Returns whether the open lesson has a page or buttons for the simulated browser. */
export function useHasOwnPage(): boolean {
  const hasButtons = useTaskButtons(({ length }) => length > 0);
  return useProjectAddress() !== '' || hasButtons;
}
