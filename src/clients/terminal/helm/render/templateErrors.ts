import { TemplateError } from '../../../../engine/go/template/GoTemplate.ts';

/** The error of `fail` and `required`, whose message the chart's author wrote. */
export class ChartFailure extends Error {}

/** The error of `include` for an unknown name. */
export class NoTemplate extends Error {}

/** Returns the error of a template in Helm's words. Models: helm pkg/engine engine.go */
export function inHelmWords(error: unknown): unknown {
  if (!(error instanceof TemplateError)) return error;
  if (error.executing === '')
    return new Error(`parse error at (${error.location}): ${error.reason.split(': ').at(-1)}`);
  const chain: Error[] = [];
  for (let e: unknown = error; e instanceof Error; e = e.cause) chain.push(e);
  const last = chain.at(-1)!;
  if (last instanceof ChartFailure)
    return new Error(`execution error at (${error.location}): ${last.message}`);
  // Only a chain of nothing but templates is written one below the other.
  if (!chain.every((e) => e instanceof TemplateError || e instanceof NoTemplate)) return error;
  const steps = chain.map((e) =>
    e instanceof TemplateError
      ? `${e.location}\n  ${e.executing}\n    ${e.reason.split(' template:')[0]}`
      : e.message,
  );
  return new Error(
    steps
      .filter((step, i) => step !== steps[i - 1])
      .join('\n')
      .trim(),
  );
}
