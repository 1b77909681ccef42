/** Quorate's version. It must match `package.json`. */
export const quorateVersion = '0.1.0';
