// Records one case. `recordEach` starts it in new namespaces, with the arguments `KIND FOLDER NAME WORK`.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ControllerCase } from '../../../../src/tooling/testing/golden/controllerCase.ts';
import { readGolden } from '../../../../src/tooling/testing/golden/goldenFiles.ts';
import { recordController } from '../controller/recordController.ts';
import { recordTopic } from '../kubectl/recordTopic.ts';
import { recordTrace } from '../traces/recordTrace.ts';
import { RESULT } from './recordEach.ts';
import type { ScenarioInput } from './Scenario.ts';

const [kind = '', folder = '', name = '', work = ''] = process.argv.slice(2);
execFileSync('ip', ['link', 'set', 'lo', 'up']);
const RECORD: Readonly<Record<string, () => Promise<unknown>>> = {
  controller: () => recordController(readGolden(folder, name) as ControllerCase, work),
  kubectl: () => recordTopic(folder, name, work),
  traces: () => recordTrace(name, readGolden(folder, name) as ScenarioInput, work),
};
const recorded = await RECORD[kind]!();
writeFileSync(join(work, RESULT), JSON.stringify(recorded));
process.exit();
