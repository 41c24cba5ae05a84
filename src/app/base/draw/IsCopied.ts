import { createContext } from 'react';

/** Is true in a picture that is drawn to be copied. Its animations begin at their end. */
export const IsCopied = createContext(false);
