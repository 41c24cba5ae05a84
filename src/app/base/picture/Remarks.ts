import type { ReactNode } from 'react';

/** A step's remarks in the page's language, by the part, kind, name or line that each is about. */
export type Remarks = ReadonlyMap<string, ReactNode>;
