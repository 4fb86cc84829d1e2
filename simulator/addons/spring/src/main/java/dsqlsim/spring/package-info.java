/** Tests of Spring Boot applications against the simulated cluster. Start with {@link dsqlsim.spring.DsqlSpringBoot}. */
package dsqlsim.spring;
