import type { Pod } from '../../api/core/pod/fields.ts';
import type { TypeOf } from '../../api/fields/Field.ts';
import { obj } from '../../api/fields/Field.ts';
import { selects } from '../../api/helpers/labelSelector.ts';
import type { KubeObject, LabelSelector } from '../../api/meta/ObjectMeta.ts';
import { kindStruct } from '../../api/meta/ObjectMeta.ts';
import type { SimTime } from '../../sim/time.ts';
import { decodeObject } from '../body/decodeObject.ts';
import { readBody, tooLarge } from '../body/readBody.ts';
import type { DeleteOptions } from '../options/deleteOptions.ts';
import { DELETE_OPTIONS, validateDeleteOptions } from '../options/deleteOptions.ts';
import { checkWriteOptions, fieldValidation, isDryRun } from '../options/writeOptions.ts';
import type { ApiResponse } from '../../api/Request.ts';
import type { RequestContext } from '../RequestContext.ts';
import { contextOf } from '../RequestContext.ts';
import { badRequest, invalidOptions, notFound, plainError } from '../status.ts';
import { storageKey } from '../storage.ts';
import { checkPreconditions } from '../strategy/beforeDelete.ts';
import { withPodCondition } from '../subresources/podCondition.ts';
import type { Environment, Outcome, Procedure, Step, Task } from '../Task.ts';
import { consultBothPhases } from '../webhooks/consultWebhooks.ts';
import { SUCCESS } from './bind.ts';
import { checkAndDecrement, tooManyRequests } from './disruptionBudget.ts';
import type { DisruptionBudget } from './disruptionBudget.ts';
import { goesNow, removal } from './remove.ts';
import { answer, attributes } from './writing.ts';
import { restrictNode } from '../admission/nodeRestriction.ts';

/** Models: policy/v1 Eviction */
const EVICTION = {
  group: 'policy',
  version: 'v1',
  kind: 'Eviction',
  fields: kindStruct('v1.Eviction', { deleteOptions: obj(() => DELETE_OPTIONS) }),
} as const;

type Eviction = TypeOf<(typeof EVICTION)['fields']>;

/** The progress of an eviction: check, charge the budget, set the Pod's condition, delete it. */
interface Evicting {
  readonly stage: 'ask' | 'budget' | 'tell' | 'remove' | 'removeMarked';
  readonly options: DeleteOptions;
  /** Budget that the Pod is evicted under; '' for none. */
  readonly budget: string;
  /** True when the server added the resourceVersion precondition; a mismatch then returns 429. */
  readonly fixed: boolean;
}

/** Handles a POST of an Eviction. */
export function beginEvict(c: RequestContext, env: Environment): Task<Evicting> | ApiResponse {
  const { request } = c;
  const refusal = tooLarge(request.body) ?? checkWriteOptions(request, 'CreateOptions');
  if (refusal) return refusal;
  const body = readBody(request, EVICTION.kind);
  if ('code' in body) return body;
  const decoded = decodeObject<Eviction>(body, EVICTION, fieldValidation(request));
  if ('code' in decoded) return decoded;
  if ((decoded.object.metadata?.name ?? c.info.name) !== c.info.name) {
    return badRequest('name in URL does not match name in Eviction object');
  }
  const dryRun = isDryRun(request);
  const asked = attributes(c, 'CREATE', decoded.object, { old: undefined, dryRun });
  const admitted = consultBothPhases({ ...asked, objectType: EVICTION }, env);
  if ('code' in admitted) return admitted;
  const options = (admitted.object as Eviction).deleteOptions ?? {};
  const errors = validateDeleteOptions(options);
  if (errors.length > 0) return invalidOptions('DeleteOptions', errors);
  return {
    call: c.call,
    procedure: 'evict',
    key: storageKey(c.kind, c.info.namespace, c.info.name),
    data: { stage: 'ask', options, budget: '', fixed: false },
    dryRun: dryRun || options.dryRun?.includes('All') === true,
  };
}

function isFinal(pod: Pod): boolean {
  const phase = pod.status?.phase;
  const ends = pod.metadata?.deletionTimestamp !== undefined;
  return phase === 'Succeeded' || phase === 'Failed' || ends;
}

function isReady(pod: Pod): boolean {
  return pod.status?.conditions?.some((c) => c.type === 'Ready' && c.status === 'True') ?? false;
}

function budgetsOf(pod: Pod, env: Environment): readonly DisruptionBudget[] {
  const labels = pod.metadata?.labels ?? {};
  return env.list('poddisruptionbudgets', pod.metadata?.namespace ?? '').filter((o) => {
    const { selector } = (o as { spec?: { selector?: LabelSelector } }).spec ?? {};
    return selects(selector, labels);
  });
}

/** Adds a precondition on the resourceVersion of the Pod that was checked. */
function fixedTo(pod: KubeObject, o: DeleteOptions): DeleteOptions {
  const resourceVersion = pod.metadata?.resourceVersion;
  if (o.preconditions?.resourceVersion !== undefined || resourceVersion === undefined) return o;
  return { ...o, preconditions: { ...o.preconditions, resourceVersion } };
}

function next(task: Task<Evicting>, data: Partial<Evicting>, key?: string): Task<Evicting> {
  return { ...task, ...(key === undefined ? {} : { key }), data: { ...task.data, ...data } };
}

/** Whether an unready Pod can be evicted without charging the budget. */
function isFree(pod: Pod, b: DisruptionBudget): boolean {
  if (isReady(pod)) return false;
  if (b.spec?.unhealthyPodEvictionPolicy === 'AlwaysAllow') return true;
  const { currentHealthy = 0, desiredHealthy = 0 } = b.status ?? {};
  return currentHealthy >= desiredHealthy && desiredHealthy > 0;
}

function ask(task: Task<Evicting>, pod: Pod, env: Environment): Outcome {
  const { options } = task.data;
  if (isFinal(pod)) return { do: 'next', task: next(task, { stage: 'tell' }) };
  if (pod.status?.phase === 'Pending') {
    return { do: 'next', task: next(task, { stage: 'tell', options: fixedTo(pod, options) }) };
  }
  const budgets = budgetsOf(pod, env);
  if (budgets.length > 1) {
    return answer(
      plainError(
        'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.',
      ),
    );
  }
  const [budget] = budgets;
  if (!budget) return { do: 'next', task: next(task, { stage: 'tell' }) };
  const name = budget.metadata?.name ?? '';
  if (isFree(pod, budget)) {
    const fixed = fixedTo(pod, options);
    return {
      do: 'next',
      task: next(task, { stage: 'tell', options: fixed, budget: name, fixed: fixed !== options }),
    };
  }
  const key = `/registry/poddisruptionbudgets/${pod.metadata?.namespace}/${name}`;
  return { do: 'next', task: next(task, { stage: 'budget', budget: name }, key) };
}

/** Sets the Pod's DisruptionTarget condition. Models: eviction.go addConditionAndDeletePod */
function markDisrupted(task: Task<Evicting>, pod: Pod, now: SimTime): Outcome {
  const c = contextOf(task.call);
  if (task.dryRun) return { do: 'next', task: next(task, { stage: 'remove' }) };
  const other = checkPreconditions(task.data.options, { ...c.kind, kind: 'Pod' }, pod);
  if (other) return answer(task.data.fixed ? tooManyRequests(task.data.budget) : other);
  const condition = {
    type: 'DisruptionTarget',
    status: 'True',
    reason: 'EvictionByEvictionAPI',
    message: 'Eviction API: evicting',
  } as const;
  return { do: 'put', object: { ...pod, status: withPodCondition(pod, condition, now) } as Pod };
}

function remove(task: Task<Evicting>, pod: KubeObject, env: Environment): Outcome {
  const { kind } = contextOf(task.call);
  const { options, stage } = task.data;
  const outcome = removal(kind, pod, { options, marked: stage === 'removeMarked' }, env);
  return outcome.do === 'answer' && outcome.response.code === 200 ? answer(SUCCESS) : outcome;
}

function afterBudget(task: Task<Evicting>): Step {
  const c = contextOf(task.call);
  return { task: next(task, { stage: 'tell' }, storageKey(c.kind, c.info.namespace, c.info.name)) };
}

/** After the condition is written, moves a resourceVersion precondition to the new version. */
function afterTelling(task: Task<Evicting>, pod: KubeObject): Step {
  const { options } = task.data;
  const moved =
    options.preconditions?.resourceVersion === undefined ? options : bumped(options, pod);
  return { task: next(task, { stage: 'remove', options: moved }) };
}

function bumped(o: DeleteOptions, pod: KubeObject): DeleteOptions {
  const resourceVersion = pod.metadata?.resourceVersion ?? '';
  return { ...o, preconditions: { ...o.preconditions, resourceVersion } };
}

/** Models: pkg/registry/core/pod/storage/eviction.go */
export const EVICT: Procedure<Evicting> = {
  compute(task, current, env) {
    const c = contextOf(task.call);
    const { stage } = task.data;
    if (stage === 'budget') {
      if (!current) return { do: 'next', task: (afterBudget(task) as { task: Task }).task };
      const taken = checkAndDecrement(current, c.info.name, env.now);
      if (!('code' in taken)) return { do: 'put', object: taken };
      const object = `${c.info.namespace}/${c.info.name}`;
      env.onReason?.({ is: 'evictionRefused', object, budget: current.metadata?.name ?? '' });
      return answer(taken);
    }
    if (!current) return answer(stage === 'removeMarked' ? SUCCESS : notFound(c.kind, c.info.name));
    if (stage === 'ask') {
      const asked = attributes(c, 'CREATE', undefined, { old: current, dryRun: task.dryRun });
      const refusal = restrictNode(asked, env);
      return refusal ? answer(refusal) : ask(task, current, env);
    }
    return stage === 'tell' ? markDisrupted(task, current, env.now) : remove(task, current, env);
  },
  done(task, result) {
    const { kind } = contextOf(task.call);
    const { stage } = task.data;
    if (stage === 'budget') return afterBudget(task);
    if (stage === 'tell') return afterTelling(task, result.object);
    const going = !result.removed && goesNow(kind, result.object) && !task.dryRun;
    return going ? { task: next(task, { stage: 'removeMarked' }) } : { response: SUCCESS };
  },
};
