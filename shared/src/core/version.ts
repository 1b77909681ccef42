/** Quorate's version. It must match `package.json`. */
export const quorateVersion = '1.1.0';
