/** The name of the node that the student plays. It is never displayed. */
export const studentName = 'Student';
export const peerNames = ['Ada', 'Jun', 'Minji', 'Lea'];
