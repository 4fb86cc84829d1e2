/** The supported Java API. Start with {@link dsqlsim.kit.Dsqlsim} to load, change and run a scenario from a test. */
package dsqlsim.kit;
