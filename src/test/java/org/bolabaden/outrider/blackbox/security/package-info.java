/**
 * Who may do what: each person and program that could want to do harm tries it, for real, on two nodes in a network of
 * their own. One is as a fleet has it without a word about security, the other has every lock that there is. What came
 * of it has to be what the table of docs/reference/http-api.md says.
 */
package org.bolabaden.outrider.blackbox.security;
