package dsqlsim.spring;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.sql.init.dependency.DatabaseInitializerDetector;
import org.springframework.util.ClassUtils;

/** A context that creates only the beans that initialize the database. Schedulers and runners do not start, so they write nothing. */
final class MigrationContext extends ClassCaches.PlainContext {
    private static final String JPA_FACTORY = "jakarta.persistence.EntityManagerFactory";

    /** The context is not closed, because Hibernate may then drop its tables. Its threads end with the migrations' run. */
    @Override
    public void refresh() {
        super.refresh();
        throw new SpringApplication.AbandonedRunException();
    }

    @Override
    protected void finishBeanFactoryInitialization(ConfigurableListableBeanFactory beans) {
        for (String name : beans.getBeanDefinitionNames()) {
            // Spring Boot marks the initializers that it detects with this attribute.
            if (beans.getBeanDefinition(name).hasAttribute(DatabaseInitializerDetector.class.getName())) {
                beans.getBean(name);
            }
        }
        if (ClassUtils.isPresent(JPA_FACTORY, getClassLoader())) {
            beans.getBeansOfType(ClassUtils.resolveClassName(JPA_FACTORY, getClassLoader()));
        }
    }

    @Override
    protected void finishRefresh() {}
}
