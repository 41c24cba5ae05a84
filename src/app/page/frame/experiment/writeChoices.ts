import type { Choices, Experiment } from '../../../../course/lessons/experiment/Experiment.ts';
import { encodeParameters, queryParameters } from '../../../base/link/address.ts';
import { replaceUrl } from '../../../base/link/writeUrl.ts';
import { formatChoices } from '../../experiments/linkedChoices.ts';

/**
 * Puts the chosen values in the URL, so that a reload shows them and asks for no second guess. It
 * adds no history entry, so Back leaves the experiment in one step.
 */
export function writeChoices(experiment: Experiment, choices: Choices): void {
  const url = new URL(window.location.href);
  const query = queryParameters(url.search);
  const values = formatChoices(experiment, choices);
  query.delete('predict');
  if (values) query.set('values', values);
  else query.delete('values');
  url.search = encodeParameters([...query].map(([name, value]) => ({ name, value })));
  replaceUrl(url);
}
