/**
 * Tests of whole fleets on the rig. The classes whose names do not end in IT run only when they are asked for by name.
 */
package org.bolabaden.outrider.endtoend.stories;
