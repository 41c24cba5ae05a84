import { createContext } from 'react';

/** Goes to the slide with a vote's result. Without it, a click on an option shows the result in place. */
export const OnVote = createContext<(() => void) | undefined>(undefined);
