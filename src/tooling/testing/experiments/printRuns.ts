// `npm run experiments`: runs experiments and prints their results. See `docs/contributing.md`.
import { readdirSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { isPredicted } from '../../../app/page/experiments/linkedChoices.ts';
import { readRunPicture } from '../../../app/page/pictures/readRunPicture.ts';
import { allChoices } from '../../../course/lessons/experiment/choices.ts';
import { SEEDS } from '../../../course/lessons/experiment/compareRuns.ts';
import type { Choices, Experiment } from '../../../course/lessons/experiment/Experiment.ts';
import type { ExperimentRun } from '../../../course/lessons/experiment/ExperimentRun.ts';
import { runExperiment } from '../../../course/lessons/experiment/runExperiment.ts';
import { TrialPort } from '../../../course/lessons/experiment/TrialPort.ts';
import type { Text } from '../../../course/lessons/Lesson.ts';
import { noteText } from '../../../protocol/noteText.ts';
import { experimentNamed, EXPERIMENTS_FOLDER, SUPPLIES } from './experimentLab.ts';
import { HostWorker } from './HostWorker.ts';
import { combinationsOf, pairsOf } from './pairsOf.ts';

const flag = { type: 'boolean' } as const;
const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: { main: flag, all: flag, seeds: flag, ko: flag, facts: flag },
});
const language = flags.ko ? 'ko' : 'en';
const worker = new HostWorker();

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

function fail(error: unknown): void {
  print(`  ERROR ${String(error)}`);
  process.exitCode = 1;
}

function inLanguage(text: Text = ''): string {
  return typeof text === 'string' ? text : (text[language] ?? Object.values(text)[0]!);
}

function listed(values: Readonly<Record<string, string | number>>): string {
  return Object.entries(values)
    .map(([name, value]) => `${name}=${value}`)
    .join(',');
}

function parseChoices(experiment: Experiment, text: string): Choices {
  const given = Object.fromEntries(
    text.split(',').map((pair) => pair.split(/=(.*)/, 2)),
  ) as Choices;
  const known = allChoices(experiment, given);
  if (Object.keys(given).some((id) => given[id] !== known[id]))
    throw new Error(`unknown control or value: ${text}`);
  return known;
}

function variantsOf(experiment: Experiment, written: string | undefined): readonly Choices[] {
  if (written) return [parseChoices(experiment, written)];
  if (flags.main)
    return [
      {},
      experiment.goal?.solution ?? [],
      experiment.compare ?? [],
      experiment.predict?.values ?? [],
    ].flat();
  return flags.all ? combinationsOf(experiment) : pairsOf(experiment);
}

function printDetails({ values, time, sentence, picture }: ExperimentRun): void {
  print(`  values: ${listed(values)}`);
  for (const note of time?.explanation?.notes ?? [])
    print(`  note ${note.kind}: ${noteText(note, language).whole}`);
  print(
    sentence
      ? `  sentence: ${inLanguage(sentence)}`
      : `  no sentence; ${time?.explanation?.caption[language] ?? ''}`,
  );
  if (flags.facts) print(JSON.stringify(picture ?? time));
}

async function printVariant(experiment: Experiment, choices: Choices): Promise<void> {
  print(`${experiment.id}:${listed(allChoices(experiment, choices))}`);
  for (let variation = 0; variation < (flags.seeds ? SEEDS : 1); variation++) {
    const began = process.cpuUsage();
    const run = await runExperiment(experiment, choices, {
      ...SUPPLIES,
      worker,
      variation,
      readPicture: readRunPicture,
    });
    const { outcome, value } = run.measure;
    const goal = run.meetsGoal === undefined ? '' : `goal ${run.meetsGoal ? 'met' : 'missed'}`;
    const isAsked = isPredicted(experiment, allChoices(experiment, choices));
    const answer = isAsked && `answer ${run.answer ?? 'missing'}`;
    const cpu = `${Math.round(process.cpuUsage(began).user / 1000)} ms of CPU`;
    print(
      `  => ${inLanguage(outcome?.says)} (${[String(value), outcome?.tone, goal, answer, cpu].filter(Boolean).join(', ')})`,
    );
    if (variation > 0) continue;
    printDetails(run);
    print(`  state hash: ${await new TrialPort(worker).order({ ask: 'hash' })}`);
  }
}

async function printExperiment(argument: string): Promise<void> {
  const [name = '', written] = argument.split(/:(\w+=.*)/);
  const experiment = experimentNamed(name);
  for (const choices of variantsOf(experiment, written))
    await printVariant(experiment, choices).catch(fail);
}

async function printAll(): Promise<void> {
  const builtIn = readdirSync(EXPERIMENTS_FOLDER).map((file) => `${EXPERIMENTS_FOLDER}/${file}`);
  for (const argument of positionals.length > 0 ? positionals : builtIn)
    await printExperiment(argument).catch((error: unknown) =>
      fail(`${argument}: ${String(error)}`),
    );
}

// A top-level await would block the late chunks, which import this one.
export const printed = printAll();
