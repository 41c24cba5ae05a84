import { parseLabelSelector } from '../../api/helpers/parseLabelSelector.ts';
import { SelectorError } from '../../api/helpers/Requirement.ts';
import { NOTHING, Selector } from '../../api/helpers/Selector.ts';

/** Parses the selector of a Scale. An invalid one, which a custom resource can have, selects no Pod. */
export function scaleSelector(text: string): Selector {
  try {
    return new Selector(parseLabelSelector(text));
  } catch (error) {
    if (error instanceof SelectorError) return NOTHING;
    throw error;
  }
}
