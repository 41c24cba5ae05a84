import type { Journey } from '../../../../protocol/journey.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import { objectRef } from '../../../base/story/objectKey.ts';
import { namespaceInKey } from '../../../views/application/diagram/layout/keys.ts';
import type { MomentSlide } from '../Recording.ts';
import type { Action } from '../../lastAction/readAction.ts';
import type { Details } from '../../lastAction/readDetails.ts';
import { relatedKeys } from '../../lastAction/relatedKeys.ts';
import {
  isUnrelated,
  precedesUpdate,
  problemsBesides,
  problemsOffRoute,
} from './unrelatedProblems.ts';

/** What the teacher has done and opened for a new slide. */
export interface Clues {
  readonly picture: MomentSlide['picture'];
  readonly previous: Pick<MomentSlide, 'picture' | 'evidence'> | undefined;
  readonly action: Action | undefined;
  /** The request that the picture shows. */
  readonly journey?: Journey | undefined;
  /** The problem that the teacher has gone to. */
  readonly asked?: Finding | undefined;
}

/** What a slide is about. */
export interface Subject {
  /** The keys that its picture must show, besides those that the last change has touched. */
  readonly named: readonly string[];
  /** The teacher only looks at these objects, so the last change is no part of the slide. */
  readonly isLook: boolean;
  /** The problems that it leaves out. */
  readonly unrelated: readonly Finding[];
  /** The older problems of the objects that were updated. It draws them, but is not about them. */
  readonly older?: readonly Finding[];
}

/** Returns the keys of the workloads and Services in the Namespace whose objects a command has listed. */
function listedKeys({ read }: Action, { application }: Details): string[] {
  const { namespace } = objectRef(read?.do === 'request' ? read.path : '');
  const listed = application.namespaces.find(({ name }) => name === namespace);
  return listed ? [...listed.workloads, ...listed.services].map(({ key }) => key) : [];
}

/** Returns the subject of a slide for which the teacher has changed nothing, if it has one of its own. */
function lookedAt(clues: Clues, details: Details): Subject | undefined {
  const { picture, previous, action, asked } = clues;
  const { select } = picture;
  const selected = typeof select === 'string' ? [select] : [];
  const look = (named: readonly string[], keys = named): Subject => ({
    named,
    isLook: named.length > 0,
    unrelated: problemsBesides([...keys, ...selected], details).filter((one) => one !== asked),
  });
  if (action?.what !== 'read') {
    if (action?.isNew) return undefined;
    if (asked) return look([asked.at]);
    return select && select !== previous?.picture['select'] ? look(selected) : undefined;
  }
  if (action.keys.length > 0) return look(action.keys);
  const listed = listedKeys(action, details);
  // A list of the Namespace that the class is looking at is a closer look at the same subject.
  const focus = (previous?.picture['focus'] ?? []) as readonly string[];
  const isSamePlace = focus.some((key) => namespaceInKey(key) === namespaceInKey(listed[0] ?? ''));
  return look(isSamePlace ? [] : listed, listed);
}

/** Returns what a new slide is about: its request, what the teacher looks at, or else the last change. */
export function findSubject(clues: Clues, details: Details): Subject {
  const { picture, previous, action, journey, asked } = clues;
  const keys = action ? [...action.keys, ...relatedKeys(action, details)] : [];
  const named = action?.isNew ? keys : [];
  if (journey) return { named, isLook: false, unrelated: problemsOffRoute(journey, details) };
  const look = lookedAt(clues, details);
  if (look) return look;
  const { select } = picture;
  const own = typeof select === 'string' ? [...keys, select] : keys;
  const before = previous?.evidence?.problems;
  const unrelated = problemsBesides(own, details).filter(
    (one) =>
      one !== asked &&
      // A command in a Pod may have run into what that Pod calls.
      !one.pods.some((pod) => own.includes(pod)) &&
      action &&
      isUnrelated(one, action, details, before),
  );
  const elsewhere = problemsBesides(keys, details);
  const older = details.problems.filter(
    (one) =>
      one !== asked &&
      !elsewhere.includes(one) &&
      action?.isNew &&
      precedesUpdate(one, action, before),
  );
  return { named, isLook: false, unrelated, older };
}
