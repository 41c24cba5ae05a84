import type { PodText } from '../../../engine/runtime/calls/podTexts.ts';
import { podTexts } from '../../../engine/runtime/calls/podTexts.ts';
import type { Unexpanded } from '../../../engine/runtime/calls/unexpanded.ts';
import { unexpandedIn } from '../../../engine/runtime/calls/unexpanded.ts';
import { expand } from '../../../engine/runtime/expand.ts';
import type { Worded } from '../../../protocol/problems.ts';
import { restart } from './actions.ts';
import { isInUse } from './calls.ts';
import { ContainerPlaces } from './reasons/ContainerPlaces.ts';
import { faultWith } from './reasons/explainEnding.ts';
import { unexpandedClause } from './reasons/unexpandedClause.ts';
import type { Fault } from './Rule.ts';
import type { ServiceLink } from './serviceLinks.ts';
import { serviceLinks } from './serviceLinks.ts';
import { code } from './wording.ts';
import type { TemplateContainer, WorkloadSubject } from './WorkloadSubject.ts';

/** A container with all that it would receive now. */
interface Receiver {
  readonly places: ContainerPlaces;
  readonly texts: readonly PodText[];
  readonly links: readonly ServiceLink[];
}

const nameIn = (literal: string): string => literal.slice('$('.length, -1);

function keeps(where: string, literal: string): Worded {
  return {
    en: `**${code(where)} keeps ${code(literal)} as text**`,
    ko: `**${code(where)}의 ${code(literal)} 부분이 치환되지 않습니다.**`,
  };
}

function linkFault({ places, texts, links }: Receiver, { where, literal }: Unexpanded): Fault | [] {
  const link = links.find(({ value }) => value === literal);
  if (!link) return [];
  const [name, isVariable] = [
    code(link.name),
    texts.some((t) => t.how === 'env' && t.where === where),
  ];
  const lead = {
    en: `**${code(where)} has a URL in place of its port**`,
    ko: `**${code(where)}의 포트 자리에 URL이 들어갑니다.**`,
  };
  return faultWith(lead, {
    at: isVariable ? places.variable(where) : places.own(where),
    en: `the Service ${link.service} sets ${name} to \`tcp://…\`. Define your own ${name} before you use it`,
    ko: `Service ${link.service}[이/가] ${name}[을/를] \`tcp://…\`로 설정합니다. 사용하기 전에 ${name}[을/를] 직접 정의하세요`,
  });
}

function writtenFault(receiver: Receiver, found: Unexpanded): Fault | [] {
  const { places, texts } = receiver;
  if (!found.literal.startsWith('$')) return linkFault(receiver, found);
  // Another variable may have passed it on.
  const origin = texts.find(({ how, text }) => how !== 'file' && text.includes(found.literal));
  const clause = origin && unexpandedClause(places, origin, nameIn(found.literal));
  if (!clause) return [];
  const shown = origin.holder.startsWith('Secret/') ? '$(…)' : found.literal;
  return faultWith(keeps(origin.where, shown), clause);
}

/** A container gets the variables of those Services that exist when it starts. */
function startedEarly({ places, links }: Receiver, { where, literal }: Unexpanded): Fault | [] {
  const { workload: w } = places;
  const link = links.find(({ name }) => name === nameIn(literal));
  if (!link || places.setting(where)?.holder) return [];
  return faultWith(keeps(where, literal), {
    at: places.variable(where),
    en: `the container started before the Service ${link.service} existed`,
    ko: `Service ${link.service}[이/가] 생기기 전에 컨테이너가 시작되었습니다`,
    action: w.replacesPods || w.kind === 'StatefulSet' ? restart(w) : undefined,
  });
}

function faultsIn(
  w: WorkloadSubject,
  c: TemplateContainer,
  isWanted: (found: Unexpanded) => boolean,
) {
  const places = new ContainerPlaces(w, c);
  if (!places.texts.some(({ how, text }) => how !== 'file' && text.includes('$('))) return [];
  const links = serviceLinks(w);
  const added = Object.fromEntries(links.map(({ name, value }) => [name, value]));
  const texts = podTexts(w.evidence, w.namespace, w.spec, added).filter(
    (t) => t.container === c.name,
  );
  const env = Object.fromEntries(
    texts.flatMap((t) => (t.how === 'env' ? [[t.where, t.text]] : [])),
  );
  const all = { ...added, ...env };
  const [command = [], args = []] = [c.container.command, c.container.args].map((words) =>
    words?.map((word) => expand(word, all)),
  );
  const expected = unexpandedIn({ env, command, args }).filter(isWanted);
  const started = w
    .containersIn(w.pods)
    .filter(({ name }) => name === c.name)
    .map(({ pod, status }) => w.evidence.containerOf(pod, status.containerID)?.env)
    .filter((own) => own !== undefined);
  const isReceived = ({ where, literal }: Unexpanded): boolean =>
    started.length === 0 || started.some((own) => own[where]?.includes(literal) ?? true);
  const outdated = started
    .flatMap((own) => unexpandedIn({ env: own, command: [], args: [] }).filter(isWanted))
    .filter(({ literal }) => !expected.some((other) => other.literal === literal));
  const receiver = { places, texts, links };
  return [
    ...expected.filter(isReceived).flatMap((found) => writtenFault(receiver, found)),
    ...outdated.flatMap((found) => startedEarly(receiver, found)).slice(0, 1),
  ].map((fault): Fault => ({
    ...fault,
    pods: w.pods,
    breaks: [`calls ${w.key}`, referencesOf(w)],
  }));
}

/** Returns what a reference that stays literal breaks, besides the workload's calls. */
export function referencesOf(w: WorkloadSubject): string {
  return `references ${w.key}`;
}

/** Returns the faults of the references that stay literal in a workload's addresses, or in its logins. */
export function unexpandedFaults(w: WorkloadSubject, kind: 'address' | 'login'): readonly Fault[] {
  const isWanted = ({ part }: Unexpanded): boolean => (part === 'address') === (kind === 'address');
  const faults = w.containers.flatMap((c) => faultsIn(w, c, isWanted));
  return faults.length > 0 && isInUse(w) ? faults : [];
}
