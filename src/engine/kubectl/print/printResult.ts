import type { Kind } from '../../api/Kind.ts';
import type { KubeObject } from '../../api/meta/ObjectMeta.ts';
import type { CommandLine } from '../cli/CommandLine.ts';
import { dryRunOf, dryRunSuffix } from '../cli/dryRun.ts';
import { inStructOrder, jsonText } from './indentedJson.ts';
import { objectPrinter, typeAndName } from './objectPrinter.ts';

/**
 * Prints an object in the format of `-o`, or `deployment.apps/web scaled`. Where kubectl holds it as
 * a struct of its `kind`, its JSON has the struct's order.
 */
export function printResult(c: CommandLine, o: KubeObject, operation: string, kind?: Kind): void {
  const printer = objectPrinter(c);
  const suffix =
    c.flags.bool('local') || c.verb === 'taint' || c.verb === 'patch'
      ? ''
      : dryRunSuffix(dryRunOf(c.flags));
  if (kind && printer?.format === 'json') {
    c.env.out(`${jsonText(inStructOrder(o, kind.fields))}\n`);
    return;
  }
  c.env.out(printer ? printer.print(o) : `${typeAndName(o)} ${operation}${suffix}\n`);
}
