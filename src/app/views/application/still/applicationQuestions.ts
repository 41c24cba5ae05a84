import type { Application } from '../../../../protocol/application.ts';
import type { Journey } from '../../../../protocol/journey.ts';
import type { SendOrder } from '../../../../protocol/orders.ts';
import { namespaceInKey } from '../diagram/layout/keys.ts';
import type { DiagramFields } from './traits.ts';
import type { DiagramAction } from './ApplicationFacts.ts';

/** Returns the keys of what a request has reached. */
export function stopKeys(journey: Journey | undefined): readonly string[] {
  return journey?.stops.flatMap(({ at }) => at || []) ?? [];
}

/** Returns the keys of the objects that the diagram must not fold away. */
export function neededKeys(step: DiagramFields, journey: Journey | undefined): readonly string[] {
  const stops = stopKeys(journey);
  return [step.select, step.subject, step.focus, ...stops].flatMap((key) => key || []);
}

/** Returns the keys of the objects that a diagram explains. With a request, it explains that instead. */
export function subjectKeys({ view, select, light, stop }: DiagramFields): readonly string[] {
  return view === 'application' && !stop ? [select ?? [], light].flat() : [];
}

/** Returns the namespace that a picture expands, or ''. */
export function shownNamespace(step: DiagramFields, { service }: DiagramAction): string {
  return step.namespace ?? service?.namespaces[0]!.name ?? '';
}

/** Returns the question for a picture's application. The view `service` has already read its own. `changed` are further keys. */
export function applicationQuestion(
  step: DiagramFields,
  facts: DiagramAction,
  changed: readonly string[] = [],
) {
  const names = [
    shownNamespace(step, facts),
    ...[...neededKeys(step, facts.journey), ...changed].map(namespaceInKey),
  ];
  const open = [...new Set(names)].filter(Boolean);
  return facts.service ? undefined : ({ ask: 'application', open, known: 0 } as const);
}

/** Reads the rollouts of the workloads that have Pods of an old version. */
export async function readRollouts(order: SendOrder, { namespaces }: Application) {
  const keys = namespaces
    .flatMap(({ workloads }) => workloads)
    .flatMap(({ key, pods }) => (pods.every((pod) => pod.updated) ? [] : key));
  return keys.length > 0 ? order({ ask: 'rollouts', keys }) : [];
}
