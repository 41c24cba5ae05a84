import { createContext } from 'react';

/** The size of the smallest legible type, in the units of a picture that is scaled down. */
export const LeastType = createContext(0);
