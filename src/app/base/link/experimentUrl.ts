import { pagePath } from './pagePath.ts';

/** Returns the relative URL of the page with these parameters, in the language and theme that the present URL names. */
export function siblingUrl(parameters: Readonly<Record<string, string>>): string {
  const query = new URLSearchParams(parameters);
  for (const [name, value] of new URLSearchParams(window.location.search))
    if (name === 'lang' || name === 'theme') query.set(name, value);
  return `${pagePath()}${String(query) && '?'}${query}`;
}

/** Returns the relative URL of an experiment's page. */
export function experimentUrl(id: string): string {
  return siblingUrl({ experiment: id });
}
